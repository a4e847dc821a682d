package io.quorate.sim.explore;

import io.quorate.base.random.SeededRandom;
import io.quorate.base.random.TextDigest;
import io.quorate.paxos.Value;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/**
 * A 128-bit hash of everything that objects hold, found by reflection. Static and transient fields
 * are left out. It matters whether two references lead to the same object, unless that is an array,
 * is of the JDK, or has an {@code equals} of its own.
 */
final class Fingerprint {

  /** Classes of the JDK whose text is their whole state. */
  private static final Pattern TEXTUAL =
      Pattern.compile(
          "StringBuilder|Boolean|Character|Float|Double|BigInteger|BigDecimal"
              + "|AtomicBoolean|AtomicInteger|AtomicLong|Duration|UUID|Class");

  /** Thrown for an object that reflection cannot look into. */
  static final class Opaque extends IllegalArgumentException {
    Opaque(Class<?> type) {
      super(
          "cannot compare states that hold a %s; replace it, or make its field transient if the protocol does not depend on it"
              .formatted(type.getName()));
    }
  }

  /**
   * How a class is read. The fields of the JDK's classes cannot be.
   *
   * @param reader adds all other fields
   * @param isOpen true if those are all that it has
   */
  private record Layout(long name, MethodHandle reader, boolean isOpen, boolean isValue) {}

  private static final MethodType READER =
      MethodType.methodType(void.class, Fingerprint.class, Object.class);

  private static final ClassValue<Layout> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
          return layout(type);
        }
      };

  /** Only for lookups, so its order does not matter. */
  private final IdentityHashMap<Object, Integer> seen = new IdentityHashMap<>(128);

  private int visited;
  private long high;
  private long low;
  private boolean isIgnoring;

  /** The hash, as four numbers. */
  int[] parts() {
    return new int[] {(int) (high >>> 32), (int) high, (int) (low >>> 32), (int) low};
  }

  /** Leaves an object out, and those that it refers to directly. */
  void ignoreWithFields(Object object) {
    ignore(object);
    isIgnoring = true;
    addFields(LAYOUTS.get(object.getClass()), object);
    isIgnoring = false;
  }

  void ignore(@Nullable Object object) {
    seen.put(object, -1);
  }

  void add(long number) {
    high = SeededRandom.mix(high + number + 1);
    low = (Long.rotateLeft(low, 29) ^ number) * 0x9E3779B97F4A7C15L + high;
  }

  /**
   * Adds an object and all that it refers to.
   *
   * @throws Opaque if that includes a class of the JDK that is not known here
   */
  void add(@Nullable Object object) {
    if (object == null) {
      add(0);
      return;
    }
    if (isIgnoring) {
      ignore(object);
      return;
    }
    if (object instanceof Value batch && batch.isBatch()) {
      addArray(batch.bytes()); // Its fields depend on which of its forms were asked for.
      return;
    }
    Integer earlier = seen.putIfAbsent(object, visited++);
    if (earlier != null) {
      add(~earlier.longValue() << 1 | 1);
      return;
    }
    Layout layout = LAYOUTS.get(object.getClass());
    if (layout.isOpen()) {
      add(layout.name());
    } else {
      addClosed(layout, object);
    }
    addFields(layout, object);
    if (layout.isValue()) {
      seen.remove(object);
    }
  }

  private void addFields(Layout layout, Object object) {
    try {
      layout.reader().invokeExact(this, object);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new AssertionError("reading fields throws nothing checked", e);
    }
  }

  private void add(double number) {
    add(Double.doubleToLongBits(number));
  }

  private void addClosed(Layout layout, Object object) {
    // Which class of list holds the elements is an accident of their number.
    add(object instanceof List ? 2 : layout.name());
    if (object.getClass().isArray()) {
      addArray(object);
      return;
    }
    switch (object) {
      case Integer _, Long _, Short _, Byte _ -> add(((Number) object).longValue());
      case Enum<?> constant -> add(TextDigest.of(constant.name()));
      case Collection<?> elements -> addArray(elements.toArray());
      case Map<?, ?> map -> addArray(map.entrySet().toArray());
      case Map.Entry<?, ?> entry -> addArray(new Object[] {entry.getKey(), entry.getValue()});
      case BitSet bits -> addArray(bits.toLongArray());
      case Optional<?> maybe -> add(maybe.orElse(null));
      case String text -> addArray(text.getBytes(StandardCharsets.UTF_8));
      case Checksum sum -> add(sum.getValue());
      case ByteBuffer buffer -> addBuffer(buffer);
      default -> {
        if (TEXTUAL.matcher(object.getClass().getSimpleName()).matches()) {
          addArray(object.toString().toCharArray());
        } else if (!isStateless(object)) {
          throw new Opaque(object.getClass());
        }
      }
    }
  }

  /** A function that the JDK has composed, as with {@code andThen}, hides its parts. */
  private static boolean isStateless(Object object) {
    Class<?> type = object.getClass();
    return type == Object.class
        || (type.isHidden()
            && (object instanceof Comparator || type.getDeclaredFields().length == 0));
  }

  private void addBuffer(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.capacity()];
    buffer.duplicate().clear().get(bytes);
    add(buffer.position());
    add(buffer.limit());
    addArray(bytes);
  }

  private void addArray(Object array) {
    int length = Array.getLength(array);
    add(length);
    for (int i = 0; i < length; i++) {
      switch (array) {
        case byte[] bytes -> add(bytes[i]);
        case int[] numbers -> add(numbers[i]);
        case long[] numbers -> add(numbers[i]);
        case Object[] objects -> add(objects[i]);
        case boolean[] flags -> add(flags[i] ? 1 : 0);
        default -> add(Array.getDouble(array, i));
      }
    }
  }

  private static Layout layout(Class<?> type) {
    MethodHandle reader = MethodHandles.empty(READER);
    boolean isOpen = !type.isArray() && !Enum.class.isAssignableFrom(type);
    for (Class<?> each = type; isOpen && each != null; each = each.getSuperclass()) {
      boolean isRoot = each == Object.class || each == Record.class;
      isOpen =
          isRoot || each.getModule().isOpen(each.getPackageName(), Fingerprint.class.getModule());
      for (Field field : isOpen ? each.getDeclaredFields() : new Field[0]) {
        if ((field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
          reader = MethodHandles.foldArguments(reader, reader(field));
        }
      }
    }
    return new Layout(TextDigest.of(type.getName()), reader, isOpen, !isOpen || hasEquals(type));
  }

  /** One handle for all fields of a class is several times faster than {@link Field#get}. */
  private static MethodHandle reader(Field field) {
    Class<?> type = field.getType();
    boolean isFraction = type == double.class || type == float.class;
    Class<?> added = isFraction ? double.class : type.isPrimitive() ? long.class : Object.class;
    try {
      field.setAccessible(true);
      MethodHandles.Lookup lookup = MethodHandles.lookup();
      MethodHandle getter =
          MethodHandles.explicitCastArguments(
              lookup.unreflectGetter(field), MethodType.methodType(added, Object.class));
      MethodHandle add =
          lookup.findVirtual(Fingerprint.class, "add", MethodType.methodType(void.class, added));
      return MethodHandles.filterArguments(add, 1, getter);
    } catch (ReflectiveOperationException e) {
      throw new Opaque(field.getDeclaringClass());
    }
  }

  private static boolean hasEquals(Class<?> type) {
    return Stream.of(type.getMethods())
        .anyMatch(
            each -> each.getName().equals("equals") && each.getDeclaringClass() != Object.class);
  }
}
