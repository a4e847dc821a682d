package io.quorate.paxos.machine;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A key-value store with text commands, one in each datagram:
 *
 * <pre>
 *   get K              ok V | nil
 *   put K V            ok
 *   append K V         ok V      the new value; an absent key counts as empty
 *   cas K OLD NEW      ok | fail V | nil
 *   del K              ok | nil
 * </pre>
 *
 * Words are separated by one space; a word is 1 to {@value #WORD_MAX} printable ASCII characters.
 * Anything else is answered with {@code error} and a reason, and changes nothing. A question may be
 * {@code get} alone.
 */
public final class KeyValueMachine implements PiecewiseStateMachine {

  /** Longest key or value, in characters. */
  public static final int WORD_MAX = 512;

  /** Most keys held; a put of a further one is refused. */
  public static final int KEYS_MAX = 1 << 20;

  /** The commands, by their first word and the number of words after it. */
  private enum Verb {
    GET("get", 1),
    PUT("put", 2),
    APPEND("append", 2),
    CAS("cas", 3),
    DELETE("del", 1);

    private static final Verb[] ALL = values();

    @SuppressWarnings("ImmutableEnumChecker") // Never written.
    private final byte[] word;

    private final int arguments;

    Verb(String word, int arguments) {
      this.word = bytes(word);
      this.arguments = arguments;
    }

    /** The verb of a command, null if there is none. */
    static @Nullable Verb of(byte[] command, int wordEnd, int arguments) {
      for (Verb verb : ALL) {
        if (verb.arguments == arguments
            && verb.word[0] == command[0]
            && Arrays.equals(verb.word, 0, verb.word.length, command, 0, wordEnd)) {
          return verb;
        }
      }
      return null;
    }
  }

  private static final int WORDS_MAX = 4;
  private static final byte[] OK = bytes("ok");
  private static final byte[] NIL = bytes("nil");
  private static final byte[] OK_PREFIX = bytes("ok ");
  private static final byte[] FAIL_PREFIX = bytes("fail ");

  private Entries entries = new Entries();

  @Override
  public byte[] apply(byte[] command) {
    return run(command, false);
  }

  @Override
  public boolean changesCommands() {
    return false;
  }

  @Override
  public byte[] query(byte[] question) {
    return run(question, true);
  }

  /** Executes a command given as text; see the class's description for both sides. */
  public String execute(String command) {
    byte[] bytes = new byte[command.length()];
    for (int i = 0; i < bytes.length; i++) {
      // An encoder would turn what lies beyond Latin-1 into a printable question mark.
      bytes[i] = (byte) Math.min(command.charAt(i), 0xff);
    }
    return new String(apply(bytes), StandardCharsets.ISO_8859_1);
  }

  private byte[] run(byte[] command, boolean readOnly) {
    int[] ends = new int[WORDS_MAX];
    int words = 0;
    for (int start = 0; start <= command.length; words++) {
      int end = start;
      boolean printable = true;
      for (; end < command.length && command[end] != ' '; end++) {
        printable &= command[end] > ' ' && command[end] <= '~';
      }
      if (end == start || end - start > WORD_MAX || !printable) {
        return badWord(end - start);
      }
      ends[Math.min(words, WORDS_MAX - 1)] = end;
      start = end + 1;
    }
    Verb verb = Verb.of(command, ends[0], words - 1);
    if (readOnly && verb != Verb.GET) {
      return bytes("error not a question: only get is");
    }
    return verb == null
        ? bytes("error unknown command or wrong number of words")
        : run(verb, command, ends);
  }

  private byte[] run(Verb verb, byte[] command, int[] ends) {
    byte[] key = word(command, ends, 1);
    return switch (verb) {
      case GET -> get(key);
      case PUT -> put(key, word(command, ends, 2), OK.clone());
      case APPEND -> append(key, word(command, ends, 2));
      case CAS -> cas(key, word(command, ends, 2), word(command, ends, 3));
      case DELETE -> (entries.remove(key) ? OK : NIL).clone();
    };
  }

  private static byte[] word(byte[] command, int[] ends, int index) {
    return Arrays.copyOfRange(command, ends[index - 1] + 1, ends[index]);
  }

  private static byte[] badWord(int length) {
    if (length == 0) {
      return bytes("error empty word");
    }
    return bytes(
        length > WORD_MAX ? "error word longer than " + WORD_MAX : "error not printable ASCII");
  }

  private byte[] get(byte[] key) {
    byte[] value = entries.get(key);
    return value == null ? NIL.clone() : join(OK_PREFIX, value);
  }

  private byte[] put(byte[] key, byte[] value, byte[] answer) {
    if (entries.size() >= KEYS_MAX && entries.get(key) == null) {
      return bytes("error too many keys");
    }
    entries.put(key, value);
    return answer;
  }

  private byte[] append(byte[] key, byte[] more) {
    byte[] before = entries.get(key);
    byte[] value = before == null ? more : join(before, more);
    return value.length > WORD_MAX
        ? bytes("error value would be longer than " + WORD_MAX)
        : put(key, value, join(OK_PREFIX, value));
  }

  private byte[] cas(byte[] key, byte[] old, byte[] fresh) {
    byte[] value = entries.get(key);
    if (value == null) {
      return NIL.clone();
    }
    return Arrays.equals(value, old) ? put(key, fresh, OK.clone()) : join(FAIL_PREFIX, value);
  }

  private static byte[] join(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  @Override
  public long digest() {
    return entries.digest();
  }

  @Override
  public Saving save() {
    return entries.save();
  }

  @Override
  public Loading load() {
    Entries read = new Entries();
    Entries.Reader reader = new Entries.Reader(read);
    return new Loading() {
      @Override
      public boolean load(SnapshotReader in) {
        return reader.read(in);
      }

      @Override
      public void become() {
        entries = read;
      }
    };
  }
}
