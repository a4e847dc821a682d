package io.quorate.fabric.server;

import io.quorate.base.file.BadFile;
import io.quorate.check.model.Model;
import io.quorate.fabric.ServiceClass;
import io.quorate.fabric.UserClass;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.switchprogram.UserLoader;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.TextService;
import java.lang.reflect.Constructor;

/** Loads a user's service and model. Thread-safe. */
public final class UserClasses {

  private UserClasses() {}

  /**
   * Loads a service and its model.
   *
   * @throws BadFile if a file or class is missing, or a class is unusable
   */
  public static OwnService service(ServiceClass source) {
    Constructor<? extends TextService> copies =
        UserLoader.constructor("service", source.type(), source.type().name(), TextService.class);
    String model = source.model();
    ServiceModel<?> specification =
        model == null
            ? null
            : UserLoader.create(
                UserLoader.constructor("service", source.type(), model, ServiceModel.class));
    return new OwnService(
        () -> UserLoader.create(copies), UserLoader.create(copies)::request, specification, source);
  }

  /** Loads a {@link ServiceModel} without a service; throws as {@link #service} does. */
  public static Model<?> model(String source) {
    UserClass type = UserClass.parse("model", source);
    ServiceModel<?> specification =
        UserLoader.create(UserLoader.constructor("model", type, type.name(), ServiceModel.class));
    return new RequestModel<>(specification);
  }
}
