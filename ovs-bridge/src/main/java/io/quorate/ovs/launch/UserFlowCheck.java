package io.quorate.ovs.launch;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FlowLine;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowStatement;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.openflow.Detours;
import io.quorate.openflow.OpenFlowException;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.openflow.SwitchTables;
import io.quorate.ovs.controller.OpenFlowController;
import java.util.List;

/**
 * Encodes each of the user's flows, groups and meters before the fabric is built, so that all
 * errors are reported together and with their lines.
 */
public final class UserFlowCheck {

  private final FlowBook book;

  private UserFlowCheck(FlowBook book) {
    this.book = book;
  }

  public static void requireSayable(Fabric fabric) {
    UserFlowCheck entries = new UserFlowCheck(new FlowBook(fabric));
    BadFile first = null;
    for (FlowLine line : fabric.flows()) {
      try {
        entries.tryOne(line);
      } catch (BadFile | OpenFlowException e) {
        BadFile wrong =
            BadFile.whole(line.source(), String.valueOf(e.getMessage()), "see docs/run/live.md");
        if (first == null) {
          first = wrong;
        } else {
          first.addSuppressed(wrong);
        }
      }
    }
    if (first != null) {
      throw first;
    }
    if (ControllerProcess.isNeeded(fabric)) {
      OpenFlowController.check(fabric);
    }
  }

  private void tryOne(FlowLine line) {
    FlowStatement statement = FlowStatement.read(line.text());
    for (Switch each : book.fabric().switches()) {
      if (statement.switches().contains(each.name())) {
        SwitchTables.of(entries(statement, book.names(each))).requireSayable(OpenFlowVersion.V13);
      }
    }
  }

  private static FlowBook.Entries entries(FlowStatement statement, Names names) {
    String text = statement.text();
    return switch (statement.kind()) {
      case FLOW -> {
        List<Flow> flows = new Detours().compile(FlowSyntax.flows(text, names));
        yield new FlowBook.Entries(List.of(), flows);
      }
      case GROUP -> new FlowBook.Entries(List.of(FlowSyntax.group(text, names)), List.of());
      case METER -> new FlowBook.Entries(List.of(), List.of(), List.of(FlowSyntax.meter(text)));
    };
  }
}
