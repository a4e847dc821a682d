package io.quorate.sim.invariant;

import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.RecoveredState;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.StoreRecord;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;

/**
 * Several observers as one. A frequent event goes only to those that override its method, because
 * most observers ignore most events.
 */
public final class Observers implements Observer {

  private static final ClassValue<List<String>> OVERRIDDEN =
      new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
          return Arrays.stream(type.getMethods())
              .filter(method -> method.getDeclaringClass() != Observer.class)
              .map(Method::getName)
              .toList();
        }
      };

  private final List<Observer> each;
  private final Observer[] onSubmitted;
  private final Observer[] onSent;
  private final Observer[] onReceived;
  private final Observer[] onTicked;
  private final Observer[] onDurable;
  private final Observer[] onDelivered;
  private final Observer[] onAsked;
  private final Observer[] onAnswered;

  public Observers(List<? extends Observer> each) {
    this.each = List.copyOf(each);
    this.onSubmitted = overriding("submitted");
    this.onSent = overriding("sent");
    this.onReceived = overriding("received");
    this.onTicked = overriding("ticked");
    this.onDurable = overriding("durable");
    this.onDelivered = overriding("delivered");
    this.onAsked = overriding("asked");
    this.onAnswered = overriding("answered");
  }

  private Observer[] overriding(String method) {
    return each.stream()
        .filter(observer -> OVERRIDDEN.get(observer.getClass()).contains(method))
        .toArray(Observer[]::new);
  }

  @Override
  public void submitted(Value value) {
    for (Observer observer : onSubmitted) {
      observer.submitted(value);
    }
  }

  @Override
  public void sent(int node, int to, Message message) {
    for (Observer observer : onSent) {
      observer.sent(node, to, message);
    }
  }

  @Override
  public void received(int node, int from, Message message) {
    for (Observer observer : onReceived) {
      observer.received(node, from, message);
    }
  }

  @Override
  public void ticked(int node) {
    for (Observer observer : onTicked) {
      observer.ticked(node);
    }
  }

  @Override
  public void durable(int node, List<StoreRecord> records) {
    for (Observer observer : onDurable) {
      observer.durable(node, records);
    }
  }

  @Override
  public void diskExchanged(int node, long nextSlot) {
    for (Observer observer : each) {
      observer.diskExchanged(node, nextSlot);
    }
  }

  @Override
  public void resumed(int node, long nextSlot) {
    for (Observer observer : each) {
      observer.resumed(node, nextSlot);
    }
  }

  @Override
  public void started(int node, int incarnation) {
    for (Observer observer : each) {
      observer.started(node, incarnation);
    }
  }

  @Override
  public void recovered(int node, RecoveredState memory) {
    for (Observer observer : each) {
      observer.recovered(node, memory);
    }
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    for (Observer observer : onDelivered) {
      observer.delivered(node, delivery);
    }
  }

  @Override
  public void deliveredAhead(int node, Effect.Deliver delivery) {
    for (Observer observer : each) {
      observer.deliveredAhead(node, delivery);
    }
  }

  @Override
  public void installed(int node, Effect.Installed installed) {
    for (Observer observer : each) {
      observer.installed(node, installed);
    }
  }

  @Override
  public void reconfigured(int node, Effect.Reconfigured told) {
    for (Observer observer : each) {
      observer.reconfigured(node, told);
    }
  }

  @Override
  public void readAsked(int node, long read) {
    for (Observer observer : each) {
      observer.readAsked(node, read);
    }
  }

  @Override
  public void readAnswered(int node, long read, long nextSlot) {
    for (Observer observer : each) {
      observer.readAnswered(node, read, nextSlot);
    }
  }

  @Override
  public void asked(byte[] frame) {
    for (Observer observer : onAsked) {
      observer.asked(frame);
    }
  }

  @Override
  public void answered(byte[] frame) {
    for (Observer observer : onAnswered) {
      observer.answered(frame);
    }
  }
}
