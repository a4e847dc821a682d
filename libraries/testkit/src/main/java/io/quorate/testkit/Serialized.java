package io.quorate.testkit;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Turns a library's {@link Serializable} messages and records into bytes, and back. A view of a
 * collection, such as a sublist, is copied. For tests only: {@link #read} trusts its input.
 */
public final class Serialized {
  private Serialized() {}

  /**
   * The bytes of a value and all that it refers to.
   *
   * @throws IllegalArgumentException if one of those is not serializable
   */
  public static byte[] bytes(Object value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new Output(bytes)) {
      out.writeObject(value);
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot serialize a " + value.getClass().getName(), e);
    }
    return bytes.toByteArray();
  }

  /**
   * A copy of the value that {@link #bytes} was given.
   *
   * @throws IllegalArgumentException if the bytes are not those of a value of this type
   */
  public static <T> T read(byte[] bytes, Class<T> type) {
    try (ObjectInputStream in = new Input(new ByteArrayInputStream(bytes))) {
      return type.cast(in.readObject());
    } catch (IOException | ClassNotFoundException | ClassCastException e) {
      throw new IllegalArgumentException(
          bytes.length + " bytes are not a serialized " + type.getName(), e);
    }
  }

  private static final class Output extends ObjectOutputStream {
    Output(OutputStream to) throws IOException {
      super(to);
      enableReplaceObject(true);
    }

    @Override
    protected Object replaceObject(Object each) {
      return switch (each) {
        case Serializable _ -> each;
        case Set<?> view -> new LinkedHashSet<>(view);
        case Collection<?> view -> new ArrayList<>(view);
        default -> each;
      };
    }

    /** Reader and writer have the same classes, and their descriptions would fill most frames. */
    @Override
    protected void writeClassDescriptor(ObjectStreamClass type) throws IOException {
      writeUTF(type.getName());
    }
  }

  private static final class Input extends ObjectInputStream {
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    Input(InputStream from) throws IOException {
      super(from);
    }

    @Override
    protected ObjectStreamClass readClassDescriptor() throws IOException, ClassNotFoundException {
      return ObjectStreamClass.lookupAny(Class.forName(readUTF(), false, loader));
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass type) {
      return type.forClass();
    }
  }
}
