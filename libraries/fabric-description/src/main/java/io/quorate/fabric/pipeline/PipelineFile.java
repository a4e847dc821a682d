package io.quorate.fabric.pipeline;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import java.util.List;

/**
 * A file that holds nothing but the apps of a pipeline, optionally under the one key {@code
 * pipeline}.
 *
 * @param apps the table of apps
 */
public record PipelineFile(Entry apps) implements PipelineSource {

  /** The key below which a fabric file has its apps. */
  public static final String KEY = "pipeline";

  /**
   * Reads a file's text.
   *
   * @throws BadFile if it is not YAML
   */
  public static PipelineFile parse(TextFile file) {
    return of(YamlFile.parse(file));
  }

  public static PipelineFile of(Entry root) {
    if (!root.isTable()
        || root.table("apps").sequencedKeySet().stream()
            .noneMatch(key -> key.strip().equalsIgnoreCase(KEY))) {
      return new PipelineFile(root);
    }
    Fields fields = root.fields("a file that has only apps", List.of(KEY));
    return new PipelineFile(fields.need(KEY, "pipeline:"));
  }

  @Override
  public PipelineDesign design() {
    return PipelineDesign.of(apps);
  }
}
