package io.quorate.fabric.client;

import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.Workload;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The listed requests that one client has yet to send. */
public final class RequestPlan {

  private final Queue<ListedRequest> left = new ArrayDeque<>();

  private RequestPlan() {}

  /** Returns null if the workload generates its requests. */
  public static @Nullable RequestPlan of(Workload workload, String client) {
    if (workload.listed() == null) {
      return null;
    }
    RequestPlan plan = new RequestPlan();
    workload.listed().stream().filter(each -> each.client().equals(client)).forEach(plan.left::add);
    return plan;
  }

  public boolean isDone() {
    return left.isEmpty();
  }

  /** The time until the next request is due; 0 if it is overdue. */
  public long waitNs(long nowNs) {
    return Math.max(0, left.element().atNs() - nowNs);
  }

  /** Drops the first request whose time has not come, and all that wait behind it. */
  void keepDue(long nowNs) {
    List<ListedRequest> due = left.stream().takeWhile(each -> each.atNs() <= nowNs).toList();
    left.clear();
    left.addAll(due);
  }

  public ListedRequest take() {
    return left.remove();
  }
}
