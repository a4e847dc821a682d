package io.quorate.fabric.verdict;

import io.quorate.check.history.Declaration;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryBuilder;
import io.quorate.check.history.Tagged;
import io.quorate.check.model.Model;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.client.KeyValueReplies;
import io.quorate.fabric.script.ScriptLine;
import io.quorate.fabric.server.RequestModel;
import io.quorate.fabric.traffic.UnknownStart;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a consistency model and the name under which a history file records that model.
 */
public final class DeclaredModels {

  private DeclaredModels() {}

  private static @Nullable Supplier<Model<?>> builtIn(@Nullable String name) {
    return switch (name) {
      case "kv" -> Protocol.KEY_VALUE::model;
      case "dns" -> Protocol.DNS::model;
      case "store" -> () -> ProvidedStore.load("the history").model();
      case UnknownStart.NAME -> UnknownStart::new;
      case null, default -> null;
    };
  }

  /**
   * Returns a copy of the history that records which model should check it. If {@code model} is
   * null, the copy records that no model can check the history.
   */
  public static History declare(History history, @Nullable Model<?> model) {
    if (model == null) {
      return Declaration.with(Declaration.NO_MODEL, history);
    }
    boolean isOwn = model instanceof RequestModel || builtIn(model.name()) == null;
    return Declaration.with(isOwn ? Declaration.OWN_MODEL : model.name(), history);
  }

  /**
   * Returns the built-in model, such as kv, that the history's file names. Null if the file names a
   * user's model or no model.
   */
  public static @Nullable Model<?> of(History history) {
    Supplier<Model<?>> model = builtIn(Declaration.modelOf(history));
    if (model == null) {
      return null;
    }
    return hasFileRequests(history) ? RealServer.besideScript(model.get()) : model.get();
  }

  /** True if the history has requests from a user's request file. No model checks such requests. */
  public static boolean hasFileRequests(History history) {
    return history.calls().stream().anyMatch(call -> call.f().equals(ScriptLine.SEND));
  }

  /**
   * Converts a history of the old file format 1, which has the reply to a failed compare-and-set
   * only as error text. The text is parsed so that the model can check the reply.
   */
  public static History upgraded(History history) {
    return Declaration.modelOf(history) != null
            || history.events().stream().allMatch(each -> claimOf(each) == null)
        ? history
        : HistoryBuilder.rewriting(
            history,
            each ->
                claimOf(each) == null
                    ? each
                    : Declaration.withContent(each, each.key(), claimOf(each)));
  }

  private static @Nullable Tagged claimOf(Event event) {
    return event.type() == EventType.FAIL
            && event.f().equals("cas")
            && event.error() instanceof String reply
        ? KeyValueReplies.ofFailedCas(reply)
        : null;
  }
}
