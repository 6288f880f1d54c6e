package io.ordeal.jvm.maven.resolver;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import io.ordeal.jvm.maven.MavenBuild;
import io.ordeal.jvm.maven.NamedRepository;
import io.ordeal.jvm.maven.PublishedJars.Request;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Properties;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Parent;
import org.apache.maven.model.Repository;
import org.apache.maven.model.building.DefaultModelBuilderFactory;
import org.apache.maven.model.building.DefaultModelBuildingRequest;
import org.apache.maven.model.building.FileModelSource;
import org.apache.maven.model.building.ModelBuildingException;
import org.apache.maven.model.building.ModelBuildingRequest;
import org.apache.maven.model.resolution.ModelResolver;
import org.apache.maven.model.resolution.UnresolvableModelException;
import org.apache.maven.repository.internal.ArtifactDescriptorUtils;
import org.apache.maven.settings.Settings;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;

/** Collects the repositories of a project. To read its POM, it also fetches parents that are not in a folder. */
final class ProjectRepositories implements ModelResolver {

    private final Context context;

    /** Those of the program and of the settings, which override a POM's with the same ID. */
    private final List<RemoteRepository> preferred;

    private final LinkedHashMap<String, RemoteRepository> ofPom = new LinkedHashMap<>();

    private ProjectRepositories(Context context, List<RemoteRepository> preferred) {
        this.context = context;
        this.preferred = preferred;
    }

    /** Returns the repositories in the order in which they are asked, with their mirrors, proxies and passwords. */
    static List<RemoteRepository> of(Request request, Settings settings, Context context) {
        var preferred = new ArrayList<RemoteRepository>();
        for (String name : request.names()) {
            NamedRepository.parse(name, Path.of(request.build().folder()))
                    .map(named -> new RemoteRepository.Builder(named.id(), "default", named.url()).build())
                    .ifPresent(preferred::add);
        }
        preferred.addAll(context.remoteRepositories());
        var project = new ProjectRepositories(context, preferred);
        String pom = request.build().pom();
        if (pom != null) {
            project.read(new File(pom), request.build(), settings);
        }
        return project.all();
    }

    /** A POM that cannot be read is no error, because a store file may lie in a project that has nothing to do with it. */
    private void read(File pom, MavenBuild build, Settings settings) {
        var active = new ArrayList<>(settings.getActiveProfiles());
        active.addAll(ResolverSession.profiles(build, true));
        var properties = new Properties();
        properties.putAll(context.repositorySystemSession().getUserProperties());
        ModelBuildingRequest request = new DefaultModelBuildingRequest()
                .setPomFile(pom)
                .setValidationLevel(ModelBuildingRequest.VALIDATION_LEVEL_MINIMAL)
                // The first phase has parents, profiles and properties.
                .setTwoPhaseBuilding(true)
                .setActiveProfileIds(active)
                .setInactiveProfileIds(ResolverSession.profiles(build, false))
                .setSystemProperties(ResolverSession.systemProperties())
                .setUserProperties(properties)
                .setModelResolver(this);
        try {
            List<Repository> repositories = new DefaultModelBuilderFactory()
                    .newInstance()
                    .build(request)
                    .getEffectiveModel()
                    .getRepositories();
            ofPom.clear();
            repositories.forEach(this::addRepository);
        } catch (ModelBuildingException e) {
            System.err.printf(
                    "The repositories of %s may be incomplete: %s%n",
                    pom, e.getProblems().getFirst().getMessage());
        }
    }

    private List<RemoteRepository> all() {
        var byId = new LinkedHashMap<String, RemoteRepository>();
        preferred.forEach(each -> byId.putIfAbsent(each.getId(), each));
        ofPom.forEach(byId::putIfAbsent);
        byId.putIfAbsent(ContextOverrides.CENTRAL.getId(), ContextOverrides.CENTRAL);
        return context.repositorySystem()
                .newResolutionRepositories(context.repositorySystemSession(), List.copyOf(byId.values()));
    }

    @Override
    public FileModelSource resolveModel(String group, String name, String version) throws UnresolvableModelException {
        var request = new ArtifactRequest(new DefaultArtifact(group, name, "pom", version), all(), null);
        try {
            return new FileModelSource(context.repositorySystem()
                    .resolveArtifact(context.repositorySystemSession(), request)
                    .getArtifact()
                    .getFile());
        } catch (ArtifactResolutionException e) {
            throw new UnresolvableModelException(ResolverMain.reasons(e), group, name, version, e);
        }
    }

    @Override
    public FileModelSource resolveModel(Parent parent) throws UnresolvableModelException {
        return resolveModel(parent.getGroupId(), parent.getArtifactId(), parent.getVersion());
    }

    @Override
    public FileModelSource resolveModel(Dependency imported) throws UnresolvableModelException {
        return resolveModel(imported.getGroupId(), imported.getArtifactId(), imported.getVersion());
    }

    @Override
    public void addRepository(Repository repository) {
        addRepository(repository, false);
    }

    @Override
    public void addRepository(Repository repository, boolean replace) {
        if (replace || !ofPom.containsKey(repository.getId())) {
            ofPom.put(repository.getId(), ArtifactDescriptorUtils.toRemoteRepository(repository));
        }
    }

    @Override
    public ModelResolver newCopy() {
        return this;
    }
}
