package io.quorate.hosts.qualify;

import io.quorate.hosts.qualify.Transcript.Output;
import io.quorate.hosts.qualify.Transcript.Request;
import io.quorate.hosts.qualify.Transcript.Talk;
import io.quorate.hosts.site.Payloads;
import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.hosts.stream.Segment;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares what other copies have sent with what a first one has, as a fabric would. */
final class Comparison {

  private final Transcript first;
  private final @Nullable Pattern mayDiffer;
  private final boolean hasIds;

  Comparison(Transcript first, @Nullable Pattern mayDiffer) {
    this.first = first;
    this.mayDiffer = mayDiffer;
    this.hasIds = first.hasIds();
  }

  /** How many datagrams are compared. */
  int count() {
    return (int)
        binding(first).stream().map(Output::datagram).filter(Transcript::hasContent).count();
  }

  /** For copies that got the same steps: each step must cause the same datagrams, in order. */
  @Nullable Mismatch byStep(Transcript second) {
    List<Output> ones = bindingByStep(first);
    List<Output> others = bindingByStep(second);
    for (int i = 0; i < Math.max(ones.size(), others.size()); i++) {
      int oneStep = i < ones.size() ? ones.get(i).inputs() : Integer.MAX_VALUE;
      int otherStep = i < others.size() ? others.get(i).inputs() : Integer.MAX_VALUE;
      if (oneStep < otherStep) {
        return mismatch(ones.get(i), ones.get(i), null);
      }
      if (otherStep < oneStep) {
        return mismatch(others.get(i), null, others.get(i));
      }
      if (!areEqual(ones.get(i), others.get(i))) {
        return mismatch(ones.get(i), ones.get(i), others.get(i));
      }
    }
    return null;
  }

  /**
   * For all others: each socket must get the same datagrams, in order, unless ids tell them apart.
   * Further ones after a reply are forgiven, since the copies did not run equally long.
   */
  @Nullable Mismatch bySocket(Transcript second) {
    Map<Talk, Queue<Output>> others = new LinkedHashMap<>();
    binding(second)
        .forEach(each -> others.computeIfAbsent(talk(each), _ -> new ArrayDeque<>()).add(each));
    Set<Integer> answered = new LinkedHashSet<>();
    for (Output one : binding(first)) {
      Output other = others.getOrDefault(talk(one), new ArrayDeque<>()).poll();
      if (other == null || !areEqual(one, other)) {
        return mismatch(one, one, other);
      }
      answered.add(number(one));
      answered.add(number(other));
    }
    return others.values().stream()
        .flatMap(Queue::stream)
        .filter(each -> !answered.contains(number(each)))
        .min(Comparator.comparingInt(this::number))
        .map(each -> mismatch(each, null, each))
        .orElse(null);
  }

  private Talk talk(Output of) {
    return Talk.of(of.datagram(), hasIds);
  }

  /** The request that a datagram answers; null if its receiver has sent none. */
  @Nullable Request answered(Output output) {
    return hasIds && output.sameId() != null ? output.sameId() : output.latest();
  }

  private int number(Output output) {
    Request request = answered(output);
    return request == null ? output.requests() : request.number();
  }

  private List<Output> binding(Transcript of) {
    return of.outputs.stream().filter(each -> isBinding(each, answered(each))).toList();
  }

  private List<Output> bindingByStep(Transcript of) {
    return of.outputs.stream().filter(each -> isBinding(each, of.causeOf(each))).toList();
  }

  private boolean isBinding(Output output, @Nullable Request request) {
    Segment segment = Transcript.segmentOf(output.datagram());
    if (segment != null) {
      return !segment.has(Segment.MAY_DIFFER);
    }
    return request == null || !Payloads.matches(mayDiffer, request.datagram().payload());
  }

  private static boolean areEqual(Output one, Output other) {
    Datagram a = one.datagram();
    Datagram b = other.datagram();
    return Talk.of(a, false).equals(Talk.of(b, false))
        && a.sourcePort() == b.sourcePort()
        && Arrays.equals(a.payload(), b.payload());
  }

  private Mismatch mismatch(Output at, @Nullable Output one, @Nullable Output other) {
    return new Mismatch(
        number(at),
        answered(at),
        one == null ? null : one.datagram(),
        other == null ? null : other.datagram());
  }
}
