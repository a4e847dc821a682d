/**
 * Reads hand-written input files: YAML with source positions, quantities with units, spelling
 * suggestions and one-line errors ({@link io.quorate.base.file.BadFile}). The readers of all YAML
 * files build on this package, which knows none of their schemas. A module that parses YAML
 * declares {@code snakeyaml-engine} itself.
 *
 * <p>Offered to programs, except for {@code AddressWords}, {@code Nearest}, {@code ProgramLine} and
 * {@code YamlFile}.
 */
@NullMarked
package io.quorate.base.file;

import org.jspecify.annotations.NullMarked;
