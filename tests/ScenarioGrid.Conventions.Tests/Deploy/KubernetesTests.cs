namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks the required fields of the Kubernetes manifests and the references between them.</summary>
public class KubernetesTests
{
    private static readonly Dictionary<string, (string Version, string[] Fields)> Kinds = new(StringComparer.Ordinal)
    {
        ["Namespace"] = ("v1", []),
        ["ServiceAccount"] = ("v1", []),
        ["Secret"] = ("v1", ["type", "stringData"]),
        ["Service"] = ("v1", ["spec.selector", "spec.ports"]),
        ["Deployment"] = ("apps/v1", ["spec.selector.matchLabels", "spec.template.spec.containers", "spec.strategy"]),
        ["StatefulSet"] = ("apps/v1",
            ["spec.selector.matchLabels", "spec.template.spec.containers", "spec.serviceName", "spec.replicas"]),
        ["PodDisruptionBudget"] = ("policy/v1", ["spec.selector.matchLabels"]),
        ["NetworkPolicy"] = ("networking.k8s.io/v1", ["spec.podSelector", "spec.policyTypes"]),
        ["HorizontalPodAutoscaler"] = ("autoscaling/v2",
            ["spec.scaleTargetRef", "spec.minReplicas", "spec.maxReplicas", "spec.metrics"]),
    };

    [Fact]
    public void Every_object_has_its_required_fields() =>
        Violations.AssertNone(Manifests.All.SelectMany(FindMissingFields));

    [Fact]
    public void The_kustomization_lists_every_manifest_except_the_secrets_template()
    {
        var files = Repository.Files(Manifests.Folder, ".yaml").Where(f => f != Manifests.Template).ToArray();
        var kustomization = YamlValue.Load("deploy/kustomization.yaml").Single();
        Assert.Equal(files, kustomization["resources"].Texts.Select(r => $"deploy/{r}").Order(StringComparer.Ordinal));
        Violations.AssertNone(kustomization["configMapGenerator"].Items.Single()["files"].Texts
            .Where(f => !Repository.Exists($"deploy/{f}")));
    }

    [Fact]
    public void Every_selector_matches_a_workload()
    {
        Assert.All(Manifests.Workloads, w =>
            Assert.Equal([w], Manifests.MatchSelector(w["spec"]["selector"]["matchLabels"].Strings)));
        Assert.All(
            Manifests.OfKind("Service"), s => Assert.Single(Manifests.MatchSelector(s["spec"]["selector"].Strings)));
        Assert.All(Manifests.OfKind("PodDisruptionBudget"), b =>
            Assert.Single(Manifests.MatchSelector(b["spec"]["selector"]["matchLabels"].Strings)));
        Assert.All(Manifests.Workloads.SelectMany(w => Manifests.Pod(w)["topologySpreadConstraints"].Items), t =>
            Assert.Single(Manifests.MatchSelector(t["labelSelector"]["matchLabels"].Strings)));
        var set = Manifests.Get("StatefulSet", "redis");
        Assert.True(Manifests.Get("Service", set["spec"]["serviceName"].Text).Exists);
    }

    [Fact]
    public void Services_and_probes_refer_to_ports_and_scripts_that_exist()
    {
        Violations.AssertNone(Manifests.OfKind("Service").SelectMany(s => s["spec"]["ports"].Items
            .Where(p => !Manifests.Ports(Manifests.MatchSelector(s["spec"]["selector"].Strings).Single())
                .ContainsKey(p["targetPort"].Text)).Select(p => p.Location)));
        static YamlValue GetPort(YamlValue probe) =>
            probe["httpGet"]["port"].Exists ? probe["httpGet"]["port"] : probe["tcpSocket"]["port"];
        Violations.AssertNone(Manifests.Workloads.SelectMany(w => Probes(w).Select(GetPort)
            .Where(p => p.Exists && !Manifests.Ports(w).ContainsKey(p.Text)).Select(p => p.Location)));
        Violations.AssertNone(SiloContract.FindMissingScripts(Manifests.Workloads.SelectMany(w => Probes(w)
            .SelectMany(p => p["exec"]["command"].Texts).Concat(Manifests.Container(w)["command"].Texts))));
        Assert.All(Manifests.Workloads, w => Assert.Equal(3, Probes(w).Count(p => p.Exists)));
    }

    [Fact]
    public void Environment_variables_are_silo_settings_and_match_the_container_ports()
    {
        Violations.AssertNone(Manifests.Workloads.SelectMany(w => Manifests.Environment(w).Keys)
            .Except(SiloContract.Settings));
        var silo = Manifests.Get("Deployment", "silo");
        var settings = Manifests.Environment(silo);
        var ports = Manifests.Ports(silo);
        Assert.Equal(ports["silo"], settings["SCENARIOGRID_SILO_PORT"]["value"].Text);
        Assert.Equal(ports["gateway"], settings["SCENARIOGRID_GATEWAY_PORT"]["value"].Text);
        Assert.EndsWith($":{ports["http"]}", settings["SCENARIOGRID_HTTP"]["value"].Text);
        Assert.Equal(SiloContract.HttpPort.ToString(), ports["http"]);
        Assert.Equal("redis:6379", settings["SCENARIOGRID_REDIS"]["value"].Text);
    }

    [Fact]
    public void A_silo_has_the_name_and_the_address_of_its_pod()
    {
        var settings = Manifests.Environment(Manifests.Get("Deployment", "silo"));
        Assert.Equal("metadata.name", settings["SCENARIOGRID_SILO_NAME"]["valueFrom"]["fieldRef"]["fieldPath"].Text);
        Assert.Equal("status.podIP", settings["SCENARIOGRID_ADDRESS"]["valueFrom"]["fieldRef"]["fieldPath"].Text);
    }

    [Fact]
    public void Redis_allows_the_keys_of_the_service_id_and_the_cluster_id()
    {
        var settings = Manifests.Environment(Manifests.Get("Deployment", "silo"));
        var rules = Repository.Read("deploy/redis/users.acl");
        Assert.Contains($"~{settings["SCENARIOGRID_SERVICE_ID"]["value"].Text}/members/", rules);
        Assert.Contains($"~{settings["SCENARIOGRID_CLUSTER_ID"]["value"].Text}/directory/", rules);
    }

    [Fact]
    public void The_service_account_of_the_silos_exists() => Assert.Equal(
        Manifests.OfKind("ServiceAccount").Single()["metadata"]["name"].Text,
        Manifests.Pod(Manifests.Get("Deployment", "silo"))["serviceAccountName"].Text);

    [Fact]
    public void Silos_accept_every_DNS_name_of_their_service()
    {
        var service = Manifests.Get("Service", "scenariogrid")["metadata"];
        var name = service["name"].Text;
        var qualified = $"{name}.{service["namespace"].Text}";
        var hosts = Manifests.Environment(Manifests.Get("Deployment", "silo"))["SCENARIOGRID_HOSTS"]["value"].Text;
        Assert.Equal(
            [name, qualified, $"{qualified}.svc", $"{qualified}.svc.cluster.local"],
            hosts.Split(',', StringSplitOptions.TrimEntries));
    }

    [Fact]
    public void The_silo_image_cannot_be_pulled_from_a_public_registry()
    {
        var image = Manifests.Container(Manifests.Get("Deployment", "silo"))["image"].Text;
        Assert.StartsWith("registry.invalid/", image, StringComparison.Ordinal);
    }

    private static IEnumerable<YamlValue> Probes(YamlValue workload) =>
        new[] { "startupProbe", "readinessProbe", "livenessProbe" }.Select(p => Manifests.Container(workload)[p]);

    private static IEnumerable<string> FindMissingFields(YamlValue manifest)
    {
        var kind = manifest["kind"].Text;
        if (!Kinds.TryGetValue(kind, out var known))
        {
            return [$"{manifest}: unknown kind '{kind}'. Add it to {nameof(Kinds)}."];
        }

        var hasName = manifest["metadata"]["name"].Text.Length > 0;
        var hasNamespace = kind == "Namespace" || manifest["metadata"]["namespace"].Text == "scenariogrid";
        var missing = known.Fields.Where(path => !path.Split('.').Aggregate(manifest, (t, k) => t[k]).Exists);
        return missing
            .Concat(manifest["apiVersion"].Text == known.Version ? [] : [$"apiVersion {known.Version}"])
            .Concat(hasName ? [] : ["metadata.name"])
            .Concat(hasNamespace ? [] : ["metadata.namespace"])
            .Select(field => $"{manifest}: {kind} lacks {field}");
    }
}
