package io.quorate.check.monitor;

import io.quorate.check.history.Call;
import io.quorate.check.model.AppendModel;
import io.quorate.check.model.Model;
import io.quorate.check.model.Role;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Restricts a model to some partitions and ignores the calls of all others. */
record PartitionFilter<S>(Model<S> whole, Set<@Nullable Object> parts)
    implements ForwardingModel<S>, AppendModel<S> {
  @Override
  public Role role(Call call) {
    return parts.contains(whole.partition(call)) ? whole.role(call) : Role.IGNORED;
  }

  @Override
  public @Nullable Reads<S> reads(List<Call> calls) {
    return AppendModel.readsOf(whole, calls);
  }
}
