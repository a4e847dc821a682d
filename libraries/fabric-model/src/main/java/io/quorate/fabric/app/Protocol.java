package io.quorate.fabric.app;

import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.server.DnsModel;
import io.quorate.fabric.server.DnsZone;
import io.quorate.fabric.server.DuplicateRequestCache;
import io.quorate.fabric.server.KeyValueService;
import io.quorate.fabric.server.MemcachedFrame;
import io.quorate.fabric.server.MemcachedService;
import io.quorate.fabric.server.RedisService;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.machine.StateMachine;
import java.util.Arrays;
import java.util.Optional;

/** The built-in protocols between clients and service hosts. */
public enum Protocol implements Application {

  /** The protocol of {@link KeyValueService}, which detects duplicate requests. */
  KEY_VALUE("kv", true, true),

  /**
   * Memcached's text protocol. It does not detect duplicates, so writes are never retried. Its
   * compare-and-set takes a version from an earlier read instead of a value.
   */
  MEMCACHED("memcached", false, false),

  /** As {@link #MEMCACHED}, but writes are retried too: the fabric runs each request id once. */
  MEMCACHED_RETRY("memcached-retry", true, false),

  /** DNS queries whose right answers are known. */
  DNS("dns", true, false),

  /** Redis's protocol over TCP, with one long-lived connection for each client process. */
  REDIS("redis", false, true);

  private final String text;
  private final boolean remembersAnswers;
  private final boolean comparesValues;

  Protocol(String text, boolean remembersAnswers, boolean comparesValues) {
    this.text = text;
    this.remembersAnswers = remembersAnswers;
    this.comparesValues = comparesValues;
  }

  /** The protocol's name in a workload string. */
  public String text() {
    return text;
  }

  /** True if a retried write is executed only once. */
  public boolean remembersAnswers() {
    return remembersAnswers;
  }

  /** True if compare-and-set takes the old value, which its writer knows without a read. */
  public boolean comparesValues() {
    return comparesValues;
  }

  @Override
  public UdpService service() {
    return switch (this) {
      case KEY_VALUE -> new KeyValueService();
      case MEMCACHED, MEMCACHED_RETRY -> new MemcachedService();
      case DNS -> new DnsZone();
      case REDIS -> new RedisService();
    };
  }

  @Override
  public StateMachine machine() {
    return new KeyValueMachine();
  }

  @Override
  public boolean hasQuestions() {
    return true;
  }

  @Override
  public boolean hasStreams() {
    return this == REDIS;
  }

  @Override
  public Model<?> model() {
    return this == DNS ? new DnsModel() : Models.keyValue(null, Reading.DEFAULT);
  }

  @Override
  public String request(byte[] datagram) {
    return switch (this) {
      case KEY_VALUE -> DuplicateRequestCache.request(datagram);
      case MEMCACHED, MEMCACHED_RETRY -> MemcachedFrame.isFirst(datagram) ? numbered(datagram) : "";
      case DNS -> datagram.length < Short.BYTES ? "" : numbered(datagram);
      case REDIS -> "";
    };
  }

  private static String numbered(byte[] datagram) {
    return "request " + BigEndian.u16(datagram, 0);
  }

  /** The longest value that a workload may ask for. Without TCP, it must fit a datagram. */
  int valueBytesMax() {
    return this == REDIS ? 1 << 24 : this == KEY_VALUE ? 1_000 : 60_000;
  }

  static Optional<Protocol> named(String text) {
    return Arrays.stream(values()).filter(each -> each.text.equals(text)).findFirst();
  }
}
