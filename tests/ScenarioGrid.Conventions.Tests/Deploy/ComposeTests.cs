using System.Net;
using System.Text.RegularExpressions;

namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks the security rules of docker-compose.yml and its consistency with other files.</summary>
public partial class ComposeTests
{
    private static readonly YamlValue Compose = YamlValue.Load("docker-compose.yml").Single();

    private static readonly IReadOnlyDictionary<string, YamlValue> Services = Compose["services"].Entries;

    private static IEnumerable<KeyValuePair<string, YamlValue>> Silos =>
        Services.Where(s => s.Key.StartsWith("silo", StringComparison.Ordinal));

    [Fact]
    public void Every_service_is_hardened() => Violations.AssertNone(
        Services.SelectMany(s => FindHardeningGaps(s.Value, isOneOff: s.Key is "secrets" or "certificate")));

    [Fact]
    public void The_grace_period_of_a_silo_exceeds_its_drain_time() => Violations.AssertNone(Silos
        .Where(s => ParseSeconds(s.Value["stop_grace_period"].Text) <= SiloContract.DrainSeconds).Select(s => s.Key));

    [Fact]
    public void Only_the_HTTP_port_of_each_silo_is_published_and_only_on_loopback()
    {
        Assert.All(Silos, s => Assert.Matches(@"^127\.0\.0\.1:.+:8080$", Assert.Single(s.Value["ports"].Texts)));
        Assert.Equal(3, Silos.SelectMany(s => s.Value["ports"].Texts).Distinct().Count());
        Assert.Empty(Services["redis"]["ports"].Texts);
        Assert.DoesNotContain(Services, s => s.Value["network_mode"].Text is not ("" or "none"));
        Assert.DoesNotContain(Services, s => s.Value["expose"].Exists);
    }

    [Fact]
    public void Every_silo_binds_its_own_address_on_the_internal_network()
    {
        var subnet = IPNetwork.Parse(Compose["networks"]["grid"]["ipam"]["config"].Items.Single()["subnet"].Text);
        var addresses = Silos.Select(s => s.Value["networks"]["grid"]["ipv4_address"].Text).ToArray();
        Assert.Equal(addresses, Silos.Select(s => s.Value["environment"]["SCENARIOGRID_ADDRESS"].Text));
        Assert.Equal(addresses.Length, addresses.Distinct().Count());
        Assert.All(addresses, a => Assert.True(subnet.Contains(IPAddress.Parse(a)), a));
    }

    [Fact]
    public void Every_environment_variable_is_a_silo_setting()
    {
        Violations.AssertNone(
            Services.SelectMany(s => s.Value["environment"].Entries.Keys).Except(SiloContract.Settings));
        Assert.All(Silos, s => Assert.NotEmpty(s.Value["environment"].Entries));
    }

    [Fact]
    public void The_compose_file_contains_no_secrets() => Violations.AssertNone(Services
        .SelectMany(s => s.Value["environment"].Entries)
        .Where(e => SecretWord().IsMatch(e.Key) && !e.Key.EndsWith("_FILE", StringComparison.Ordinal))
        .Select(e => e.Value.Location));

    [Fact]
    public void Servers_cannot_change_secrets_and_Redis_sees_only_its_own()
    {
        var mounts = Services.Where(s => s.Key != "secrets").SelectMany(s => s.Value["volumes"].Texts);

        Assert.All(mounts.Where(mount => mount.Contains("secrets")), mount => Assert.EndsWith(":ro", mount));
        Assert.DoesNotContain(Services["redis"]["volumes"].Texts, mount => mount.StartsWith("silo-secrets"));
    }

    [Fact]
    public void Images_are_pinned() => Violations.AssertNone(Services.Select(s => s.Value["image"].Text)
        .Where(i => !SiloContract.IsPinned(i)));

    [Fact]
    public void One_service_builds_the_image_that_all_silos_use()
    {
        var builder = Assert.Single(Services.Values, service => service["build"].Exists);

        Assert.True(Repository.Exists(builder["build"]["dockerfile"].Text));
        Assert.All(Silos, silo => Assert.Equal(builder["image"].Text, silo.Value["image"].Text));
        Assert.All(Silos, silo => Assert.Equal("never", silo.Value["pull_policy"].Text));
    }

    private static IEnumerable<string> FindHardeningGaps(YamlValue service, bool isOneOff)
    {
        var user = service["user"].Text.Split(':');
        var rules = new Dictionary<string, bool>
        {
            ["a numeric user and group other than root, or no network"] = service["network_mode"].Text == "none"
                || (user.Length == 2 && user.All(u => int.TryParse(u, out var id) && id > 0)),
            ["read_only"] = service["read_only"].Text == "true",
            ["cap_drop: [ALL]"] = service["cap_drop"].Texts.SequenceEqual(["ALL"]) && !service["cap_add"].Exists,
            ["no-new-privileges"] = service["security_opt"].Texts.SequenceEqual(["no-new-privileges:true"]),
            ["not privileged"] = !service["privileged"].Exists && !service["devices"].Exists,
            ["pids_limit"] = int.TryParse(service["pids_limit"].Text, out var pids) && pids is > 0 and <= 512,
            ["mem_limit without swap"] = service["mem_limit"].Text.Length > 0
                && service["memswap_limit"].Text == service["mem_limit"].Text,
            ["cpus"] = int.TryParse(service["cpus"].Text, out var cores) && cores > 0,
            ["one tmpfs with a size limit and noexec"] = service["tmpfs"].Items.Count == 1
                && BoundedTmp().IsMatch(service["tmpfs"].Texts.Single()),
            ["healthcheck"] = isOneOff || new[] { "test", "interval", "timeout", "retries" }
                .All(k => service["healthcheck"][k].Exists),
            ["restart"] = service["restart"].Text == (isOneOff ? "no" : "unless-stopped"),
            ["a log with a size limit, or none for secrets"] = isOneOff
                ? service["logging"]["driver"].Text == "none"
                : service["logging"]["options"]["max-size"].Exists,
        };
        return rules.Where(rule => !rule.Value).Select(rule => $"{service} violates the rule: {rule.Key}");
    }

    private static int ParseSeconds(string duration) => int.Parse(duration.TrimEnd('s'));

    [GeneratedRegex("^/[a-z]+:.*size=[0-9]+m,noexec,nosuid,nodev$")]
    private static partial Regex BoundedTmp();

    [GeneratedRegex("PASSWORD|TOKEN|SECRET|KEY", RegexOptions.IgnoreCase)]
    private static partial Regex SecretWord();
}
