namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks the security rules, grace periods, volumes and secrets of the pods.</summary>
public class PodTests
{
    [Fact]
    public void Every_pod_is_hardened() => Violations.AssertNone(Manifests.Workloads.SelectMany(FindHardeningGaps));

    [Fact]
    public void The_grace_period_of_a_silo_exceeds_its_drain_time()
    {
        var pod = Manifests.Pod(Manifests.Get("Deployment", "silo"));
        Assert.True(int.Parse(pod["terminationGracePeriodSeconds"].Text) > SiloContract.DrainSeconds);
    }

    [Fact]
    public void Every_mount_has_a_volume_and_every_volume_has_a_source()
    {
        foreach (var workload in Manifests.Workloads)
        {
            var pod = Manifests.Pod(workload);
            var claims = workload["spec"]["volumeClaimTemplates"].Items.Select(c => c["metadata"]["name"].Text);
            Assert.Equal(pod["volumes"].Items.Select(v => v["name"].Text).Concat(claims).Order(StringComparer.Ordinal),
                Manifests.Container(workload)["volumeMounts"].Items.Select(m => m["name"].Text)
                    .Order(StringComparer.Ordinal));
            var maps = YamlValue.Load("deploy/kustomization.yaml").Single()["configMapGenerator"].Items
                .Select(m => m["name"].Text);
            Violations.AssertNone(pod["volumes"].Items.Select(v => v["configMap"]["name"]).Where(n => n.Exists)
                .Select(n => n.Text).Except(maps));
            Violations.AssertNone(pod["volumes"].Items.Select(v => v["secret"]["secretName"]).Where(n => n.Exists)
                .Select(n => n.Text).Except(Manifests.OfKind("Secret").Select(s => s["metadata"]["name"].Text)));
        }
    }

    [Fact]
    public void Secrets_are_mounted_as_files_that_the_template_declares()
    {
        foreach (var workload in Manifests.Workloads)
        {
            Assert.All(Manifests.Environment(workload).Values,
                e => Assert.False(e["valueFrom"]["secretKeyRef"].Exists));
            var files = Manifests.Environment(workload).Values.Select(e => e["value"].Text)
                .Concat(Manifests.Container(workload)["command"].Texts).Where(t => t.StartsWith('/')).ToArray();
            foreach (var volume in Manifests.Pod(workload)["volumes"].Items.Where(v => v["secret"].Exists))
            {
                var folder = Manifests.Container(workload)["volumeMounts"].Items
                    .Single(m => m["name"].Text == volume["name"].Text)["mountPath"].Text;
                var keys = Manifests.Get("Secret", volume["secret"]["secretName"].Text)["stringData"].Entries.Keys;
                Assert.Contains(files, f => keys.Any(k => f == $"{folder}/{k}"));
            }
        }
    }

    [Fact]
    public void The_secrets_template_contains_no_values() => Assert.All(
        Manifests.OfKind("Secret").SelectMany(s => s["stringData"].Entries.Values.Append(s["data"])),
        v => Assert.Equal("", v.Text));

    private static IEnumerable<string> FindHardeningGaps(YamlValue workload)
    {
        var pod = Manifests.Pod(workload);
        var container = Manifests.Container(workload);
        var podSecurity = pod["securityContext"];
        var containerSecurity = container["securityContext"];
        var rules = new Dictionary<string, bool>
        {
            ["runAsNonRoot"] = podSecurity["runAsNonRoot"].Text == "true",
            ["runAsUser"] = int.TryParse(podSecurity["runAsUser"].Text, out var user) && user > 0,
            ["runAsGroup"] = int.TryParse(podSecurity["runAsGroup"].Text, out var group) && group > 0,
            ["seccompProfile"] = podSecurity["seccompProfile"]["type"].Text == "RuntimeDefault",
            ["allowPrivilegeEscalation: false"] = containerSecurity["allowPrivilegeEscalation"].Text == "false",
            ["readOnlyRootFilesystem"] = containerSecurity["readOnlyRootFilesystem"].Text == "true",
            ["drop: [ALL]"] = containerSecurity["capabilities"]["drop"].Texts.SequenceEqual(["ALL"]),
            ["no host network, processes or paths"] = !pod["hostNetwork"].Exists && !pod["hostPID"].Exists
                && pod["volumes"].Items.All(v => !v["hostPath"].Exists),
            ["limits"] = new[] { "cpu", "memory" }.All(r => container["resources"]["limits"][r].Exists),
            ["memory request equals the limit"] = container["resources"]["limits"]["memory"].Text
                == container["resources"]["requests"]["memory"].Text,
            ["image is pinned"] = SiloContract.IsPinned(container["image"].Text),
            ["no API token"] = pod["automountServiceAccountToken"].Text == "false",
            ["emptyDir volumes have a size limit"] = pod["volumes"].Items.All(v => !v["emptyDir"].Exists
                || v["emptyDir"]["sizeLimit"].Exists),
        };
        return rules.Where(rule => !rule.Value).Select(rule => $"{workload} violates the rule: {rule.Key}");
    }
}
