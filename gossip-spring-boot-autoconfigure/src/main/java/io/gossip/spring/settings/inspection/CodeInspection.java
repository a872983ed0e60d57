package io.gossip.spring.settings.inspection;

import io.gossip.spring.settings.binding.Inspection;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** The inspection that reads byte code and stacks. */
public final class CodeInspection implements Inspection {

  private final CreationCalls creationCalls;
  private final CreationCalls launchCalls;
  private final LostWithInstance losses;
  private final Set<ConfigurationPropertyName> inConditions;

  private CodeInspection(
      ConfigurableApplicationContext context, Set<ConfigurationPropertyName> inConditions) {
    this.creationCalls = new CreationCalls(context.getBeanFactory(), StartPhase.CREATION);
    this.launchCalls = new CreationCalls(context.getBeanFactory(), StartPhase.LAUNCH);
    this.losses = new LostWithInstance(context.getBeanFactory(), creationCalls, launchCalls);
    this.inConditions = inConditions;
  }

  /** Returns the inspection of a context, or none if the application has turned it off. */
  public static Inspection create(ConfigurableApplicationContext context) {
    return isOn(context.getEnvironment())
        ? new CodeInspection(context, ConditionReads.of(context))
        : NONE;
  }

  static boolean isOn(Environment environment) {
    return Binder.get(environment)
        .bind("gossip.settings.inspect-code", Boolean.class)
        .orElseGet(() -> true);
  }

  @Override
  public Inspection of(ConfigurableApplicationContext other) {
    return new CodeInspection(other, Set.of());
  }

  @Override
  public List<String> copiers(String bean, @Nullable Method getter, boolean atLaunch) {
    CreationCalls calls = atLaunch ? launchCalls : creationCalls;
    return getter == null ? calls.readersOfScoped(bean) : calls.callers(bean, getter);
  }

  @Override
  public Copy presentLookUp() {
    return ReadSite.current();
  }

  @Override
  public boolean isListing() {
    return ReadSite.isListing();
  }

  @Override
  public boolean isReadByCondition(ConfigurationPropertyName property) {
    return inConditions.contains(property);
  }

  @Override
  public List<LookUp> lookUpsIn(Class<?> type) {
    return TypedLookUps.in(type);
  }

  @Override
  public boolean hasLastingEffect(Class<?> type, Code code) {
    return switch (code) {
      case CONSTRUCTORS -> SideEffects.inConstructor(type);
      case SETTERS -> SideEffects.inSetters(type);
      case LAUNCH -> SideEffects.inLaunch(type);
    };
  }

  @Override
  public boolean isUnsafeToRepeat(Class<?> type, Method method) {
    return method.getParameterCount() == 0
        ? SideEffects.inInitMethod(type, method)
        : FieldAccess.accumulates(method);
  }

  @Override
  public boolean needsInit(Class<?> type, Method init, Field field, @Nullable Method setter) {
    return FieldAccess.reads(type, init, field)
        && (setter == null || FieldAccess.onlyStores(setter));
  }

  @Override
  public @Nullable Field onlyWrittenBy(Method setter) {
    return FieldAccess.onlyWrittenBy(setter);
  }

  @Override
  public boolean locks(Class<?> type, String method) {
    return FieldAccess.locks(type, method);
  }

  @Override
  public @Nullable String whyKept(String bean, Object instance, boolean hasDestroyMethod) {
    return losses.of(bean, instance, hasDestroyMethod);
  }
}
