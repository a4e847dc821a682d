package io.quorate.fabric.client;

import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.Workload;
import java.util.ArrayDeque;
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

  public ListedRequest take() {
    return left.remove();
  }
}
