package io.quorate.trunk;

import java.util.Locale;

/**
 * Why a connection or a message was refused. Each kind is counted, and logged once a minute at
 * most.
 */
public enum Refusal {
  /** The other end does not speak the trunk protocol, or the two do not agree on TLS. */
  WRONG_PROTOCOL,
  /** The two ends run different applications, or share no version. */
  INCOMPATIBLE,
  /** One end does not accept the other's certificate, or that is for another id. */
  WRONG_CERTIFICATE,
  /** The id is neither configured nor admitted. */
  UNKNOWN_PEER,
  /** The other end wanted another trunk, or uses the id of one that is running. */
  WRONG_ID,
  /** The limit on peers, or on connections that are still in the handshake, is reached. */
  TOO_MANY_PEERS,
  /** The other end did not introduce itself in time. */
  NO_GREETING,
  /** The other end refused this trunk. */
  REFUSED_BY_PEER,
  /** A frame does not match its checksum. */
  BAD_CHECKSUM,
  /** Messages were lost, repeated or reordered. */
  OUT_OF_SEQUENCE,
  /** A frame breaks the format or a limit. */
  MALFORMED_FRAME,
  /** A message was for an endpoint that is not bound. The connection stays open. */
  UNKNOWN_ENDPOINT,
  /** A receiver or listener threw an exception. The connection stays open. */
  CALLBACK_FAILED,
  /** The other end has another cluster's name, or was {@linkplain Trunk#reject rejected}. */
  WRONG_CLUSTER;

  /** The name in lower-case words, as logs show it. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
