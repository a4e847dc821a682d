package io.quorate.check.model;

import io.quorate.check.history.Call;
import io.quorate.check.history.Tagged;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The texts and lists that the calls of one key return, or expect as a cas. Every comparison with
 * an unread value fails. So calls can tell unread texts apart only by their length, and likewise
 * unread lists.
 */
final class KeyReads implements AppendModel.Reads<Held> {
  private final NavigableSet<String> texts = new TreeSet<>();

  /** The hash of each prefix of a list. A collision only makes an unread list count as read. */
  private final Set<Integer> listPrefixes = new HashSet<>();

  private boolean showsLengths;

  /** Whether the outcome or the reply of some update depends on the key's value. */
  private boolean updatesLook;

  /** An append may be refused unless the key holds only texts, or only lists. */
  private boolean holdsOnlyTexts = true;

  private boolean holdsOnlyLists = true;

  KeyReads(@Nullable Object initial, List<Call> calls) {
    mayHold(initial);
    calls.forEach(this::add);
  }

  private void add(Call call) {
    if (call.output() instanceof Tagged claim) {
      updatesLook = true;
      showsLengths |= claim.value() instanceof Long;
      read(claim.value());
      read(expected(call));
    }
    switch (Objects.requireNonNull(RegisterOps.verb(call.f()))) {
      case READ -> read(call.output());
      case WRITE -> mayHold(call.input());
      case APPEND -> mayHold(call.input() instanceof String ? "" : List.of());
      case CAS -> {
        updatesLook = true;
        read(expected(call));
      }
      case DELETE -> {}
    }
  }

  private static @Nullable Object expected(Call call) {
    return call.input() instanceof List<?> pair && !pair.isEmpty() ? pair.getFirst() : null;
  }

  private void mayHold(@Nullable Object value) {
    holdsOnlyTexts &= value == null || value instanceof String;
    holdsOnlyLists &= value == null || value instanceof List;
  }

  private void read(@Nullable Object value) {
    if (value instanceof String text) {
      texts.add(text);
    } else if (value instanceof List<?> list) {
      int hash = 1; // As List.hashCode specifies.
      for (Object element : list) {
        hash = 31 * hash + Objects.hashCode(element);
        listPrefixes.add(hash);
      }
    }
  }

  /**
   * Texts have the even groups, and lists the odd ones. An empty value counts as read, because a
   * delete may report that the key was empty.
   */
  @Override
  public int group(Held state) {
    if (state.value() instanceof String text && !text.isEmpty() && !isRead(text)) {
      return showsLengths ? 2 * text.length() : 0;
    }
    if (state.value() instanceof List<?> list
        && !list.isEmpty()
        && !listPrefixes.contains(list.hashCode())) {
      return showsLengths ? 2 * list.size() + 1 : 1;
    }
    return READ;
  }

  private boolean isRead(String text) {
    String next = texts.ceiling(text);
    return next != null && next.startsWith(text);
  }

  @Override
  public boolean areUpdatesBlind() {
    return !updatesLook && (holdsOnlyTexts || holdsOnlyLists);
  }
}
