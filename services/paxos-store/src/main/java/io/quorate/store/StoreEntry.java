package io.quorate.store;

import io.quorate.store.proto.KeyValue;
import org.jspecify.annotations.Nullable;

/** A key with its value, as one change left it. Immutable. */
public final class StoreEntry {

  private final KeyValue message;

  StoreEntry(KeyValue message) {
    this.message = message;
  }

  public String key() {
    return message.getKey().toStringUtf8();
  }

  /** A copy of the value. */
  public byte[] value() {
    return message.getValue().toByteArray();
  }

  /** The value as UTF-8 text. */
  public String text() {
    return message.getValue().toStringUtf8();
  }

  /** The revision of the change. */
  public long revision() {
    return message.getModRevision();
  }

  /** The revision at which the key was created; 0 if it is deleted. */
  public long createRevision() {
    return message.getCreateRevision();
  }

  /** The id of the key's lease; 0 for none. */
  public long lease() {
    return message.getLease();
  }

  /** Only a watch reports such entries. */
  public boolean isDeleted() {
    return message.getVersion() == 0;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof StoreEntry entry && message.equals(entry.message);
  }

  @Override
  public int hashCode() {
    return message.hashCode();
  }

  @Override
  public String toString() {
    return key() + (isDeleted() ? " deleted" : "=" + text()) + " at " + revision();
  }
}
