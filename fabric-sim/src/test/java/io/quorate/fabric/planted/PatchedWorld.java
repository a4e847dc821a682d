package io.quorate.fabric.planted;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * One copy of the core and the simulator, in which bugs are planted in turn by redefining their
 * classes. A {@link Mutant} for each bug would load and compile all other classes again, which
 * takes far longer than the runs.
 */
public final class PatchedWorld {
  private static Mutant world = Mutant.sound();
  private static @Nullable Instrumentation instrumentation;

  private PatchedWorld() {}

  /** Called by the JVM when it loads this class as an agent. */
  public static void agentmain(String options, Instrumentation given) {
    instrumentation = given;
  }

  /** The campaign of {@link Mutant#trial}, with the bug planted while {@code use} runs. */
  static synchronized <T> T with(
      PlantedBug bug, Function<BiFunction<String, Long, List<String>>, T> use) {
    Map<String, byte[]> patched = Mutant.compile(bug);
    if (patched.containsKey(Mutant.PROGRAM)) {
      return use.apply(Mutant.of(bug).trial()); // A world reads the bytecode only once.
    }
    patched.entrySet().removeIf(each -> isUnchanged(each.getKey(), each.getValue()));
    if (patched.values().stream().anyMatch(PatchedWorld::isRecord)
        || !redefine(patched.keySet(), name -> Objects.requireNonNull(patched.get(name)))) {
      return use.apply(Mutant.of(bug).trial());
    }
    try {
      return use.apply(world.trial());
    } finally {
      // The bug must not stay for the next one.
      if (!redefine(patched.keySet(), world::bytes)) {
        world = Mutant.sound();
      }
    }
  }

  /** The campaign without any bug, as long as none is planted. */
  static synchronized BiFunction<String, Long, List<String>> sound() {
    return world.trial();
  }

  /** True for the classes that only share a source file with the bug. */
  private static boolean isUnchanged(String name, byte[] compiled) {
    try {
      return Arrays.equals(withoutDebugData(world.bytes(name)), withoutDebugData(compiled));
    } catch (ClassNotFoundException addedByThePatch) {
      return false;
    }
  }

  private static byte[] withoutDebugData(byte[] compiled) {
    ClassFile files =
        ClassFile.of(
            ClassFile.DebugElementsOption.DROP_DEBUG,
            ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
            ClassFile.ConstantPoolSharingOption.NEW_POOL);
    return files.transformClass(
        files.parse(compiled), ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL));
  }

  /** HotSpot does not redefine records reliably: it may leave one in a bad state (JDK-8376185). */
  private static boolean isRecord(byte[] compiled) {
    return ClassFile.of()
        .parse(compiled)
        .elementStream()
        .anyMatch(RecordAttribute.class::isInstance);
  }

  private interface ClassFiles {
    byte[] of(String name) throws ClassNotFoundException;
  }

  /** False if the JVM refuses, as it does when a patch adds or removes a lambda. */
  private static boolean redefine(Set<String> names, ClassFiles files) {
    try {
      List<ClassDefinition> definitions = new ArrayList<>();
      for (String name : names) {
        definitions.add(new ClassDefinition(world.loadClass(name), files.of(name)));
      }
      agent().redefineClasses(definitions.toArray(ClassDefinition[]::new));
      return true;
    } catch (UnsupportedOperationException | ClassNotFoundException refused) {
      return false;
    } catch (UnmodifiableClassException | IOException | JMException e) {
      throw new IllegalStateException("cannot redefine " + names, e);
    }
  }

  /** The agent's jar has only a manifest; its class is this one, from the class path. */
  private static Instrumentation agent() throws IOException, JMException {
    if (instrumentation == null) {
      Manifest manifest = new Manifest();
      Attributes attributes = manifest.getMainAttributes();
      attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
      attributes.putValue("Agent-Class", PatchedWorld.class.getName());
      attributes.putValue("Can-Redefine-Classes", "true");
      Path jar = Files.createTempFile("planted-agent", ".jar");
      try {
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "jvmtiAgentLoad",
                new Object[] {new String[] {jar.toString()}},
                new String[] {String[].class.getName()});
      } finally {
        Files.delete(jar);
      }
    }
    return Objects.requireNonNull(instrumentation, "the JVM did not load the agent");
  }
}
