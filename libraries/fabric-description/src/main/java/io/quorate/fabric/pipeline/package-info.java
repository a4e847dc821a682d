/**
 * The design of a switch's pipeline: apps, one to a table, and the gotos and lookups between them.
 * It is read from a fabric file, a file of its own or code ({@link
 * io.quorate.fabric.pipeline.PipelineSource}) and checked as a graph. Nothing here knows fabrics,
 * flow entries or the apps' code. {@code docs/files/pipeline.md} describes the file.
 *
 * <p>Offered to programs, except for {@code PipelineFile}, {@code PipelinePicture} and {@code
 * TablesFile}.
 */
@NullMarked
package io.quorate.fabric.pipeline;

import org.jspecify.annotations.NullMarked;
