import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.ModuleAttribute;
import java.lang.constant.ModuleDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Writes the descriptor of the module {@code io.quorate.fabric} into the given folder.
 *
 * <p>Earlier releases had the packages of several jars in that one module. Maven puts a jar on the
 * module path only if a descriptor requires it, so this descriptor requires them all. The compiler
 * cannot write it, because fabric-model depends on this jar and is built later.
 */
final class Descriptor {
  private static final List<String> PARTS =
      List.of(
          "fabric.model",
          "fabric.description",
          "fabric.switchapp",
          "fabric.hosts",
          "fabric.flow",
          "telemetry",
          "base");

  private Descriptor() {}

  public static void main(String[] args) throws IOException {
    ModuleAttribute module =
        ModuleAttribute.of(
            ModuleDesc.of("io.quorate.fabric"),
            builder -> {
              builder.requires(ModuleDesc.of("java.base"), ClassFile.ACC_MANDATED, null);
              for (String part : PARTS) {
                builder.requires(
                    ModuleDesc.of("io.quorate." + part), ClassFile.ACC_TRANSITIVE, null);
              }
            });
    Path file = Files.createDirectories(Path.of(args[0])).resolve("module-info.class");
    byte[] bytes =
        ClassFile.of().buildModule(module, type -> type.withVersion(ClassFile.JAVA_9_VERSION, 0));
    // A newer file would make Maven compile all dependent modules again.
    if (!Files.exists(file) || !Arrays.equals(bytes, Files.readAllBytes(file))) {
      Files.write(file, bytes);
    }
  }
}
