package io.quorate.fabric.pipeline;

import io.quorate.base.file.BadFile;

/**
 * Where a pipeline comes from: a fabric file, a file that holds nothing but the apps, or code. A
 * caller passes exactly one source, so that no two can contradict each other.
 */
@FunctionalInterface
public interface PipelineSource {

  /**
   * The pipeline with its graph checked. Its apps have not been loaded yet.
   *
   * @throws BadFile if anything is wrong, in one line that names the place
   */
  PipelineDesign design();
}
