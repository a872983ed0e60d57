package io.gossip.spring.support.guest;

import java.lang.annotation.Annotation;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.AutowireCandidateResolver;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;

/**
 * Keeps some beans from some injection points, and leaves all else to the application's resolver.
 * It extends Spring's class, because libraries cast to that.
 */
final class NarrowedResolver extends ContextAnnotationAutowireCandidateResolver {

  private final ContextAnnotationAutowireCandidateResolver original;
  private final BiPredicate<String, DependencyDescriptor> isUnwanted;

  NarrowedResolver(
      ContextAnnotationAutowireCandidateResolver original,
      BiPredicate<String, DependencyDescriptor> isUnwanted) {
    this.original = original;
    this.isUnwanted = isUnwanted;
  }

  @Override
  public boolean isAutowireCandidate(BeanDefinitionHolder bean, DependencyDescriptor point) {
    return original.isAutowireCandidate(bean, point) && !isUnwanted.test(bean.getBeanName(), point);
  }

  @Override
  public boolean isRequired(DependencyDescriptor point) {
    return original.isRequired(point);
  }

  @Override
  public boolean hasQualifier(DependencyDescriptor point) {
    return original.hasQualifier(point);
  }

  @Override
  public @Nullable String getSuggestedName(DependencyDescriptor point) {
    return original.getSuggestedName(point);
  }

  @Override
  public @Nullable Object getSuggestedValue(DependencyDescriptor point) {
    return original.getSuggestedValue(point);
  }

  @Override
  public @Nullable Object getLazyResolutionProxyIfNecessary(
      DependencyDescriptor point, @Nullable String bean) {
    return original.getLazyResolutionProxyIfNecessary(point, bean);
  }

  @Override
  public @Nullable Class<?> getLazyResolutionProxyClass(
      DependencyDescriptor point, @Nullable String bean) {
    return original.getLazyResolutionProxyClass(point, bean);
  }

  @Override
  public void addQualifierType(Class<? extends Annotation> type) {
    original.addQualifierType(type);
  }

  @Override
  public void setValueAnnotationType(Class<? extends Annotation> type) {
    original.setValueAnnotationType(type);
  }

  @Override
  public AutowireCandidateResolver cloneIfNecessary() {
    return original.cloneIfNecessary();
  }
}
