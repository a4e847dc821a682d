package io.quorate.node;

/** Keeps each command with its stamp, as {@code command@slot@timeMs}, which is also its result. */
class StampedJournal implements StampedStateMachine {

  private final Journal journal = new Journal();

  static Stamp stampOf(String entry) {
    String[] parts = entry.split("@", -1);
    return new Stamp(Long.parseLong(parts[1]), Long.parseLong(parts[2]));
  }

  @Override
  public byte[] apply(byte[] command, Stamp stamp) {
    byte[] entry = Journal.bytes(Journal.text(command) + "@" + stamp.slot() + "@" + stamp.timeMs());
    journal.apply(entry);
    return entry;
  }

  @Override
  public byte[] query(byte[] question) {
    return journal.query(question);
  }

  @Override
  public long digest() {
    return journal.digest();
  }

  @Override
  public byte[] snapshot() {
    return journal.snapshot();
  }

  @Override
  public void restore(byte[] snapshot) {
    journal.restore(snapshot);
  }
}
