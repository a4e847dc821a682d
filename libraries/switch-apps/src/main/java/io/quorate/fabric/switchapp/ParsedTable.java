package io.quorate.fabric.switchapp;

import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.flow.Names;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * An app's table on one switch, parsed and checked against the pipeline's graph.
 *
 * @param flows by the text from which they were parsed
 * @param learnedCookies the cookies of the learned entries that are still valid
 */
public record ParsedTable(
    Names names,
    Map<String, Flow> flows,
    List<Group> groups,
    List<Meter> meters,
    List<Long> learnedCookies) {

  public static final ParsedTable EMPTY =
      new ParsedTable(Names.NONE, Collections.emptyMap(), List.of(), List.of(), List.of());
}
