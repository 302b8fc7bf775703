namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks which connections the network policies allow in the cluster's namespace.</summary>
public class NetworkPolicyTests
{
    private static readonly Dictionary<string, string> Silo = new() { ["app.kubernetes.io/name"] = "silo" };

    [Theory]
    [InlineData(SiloContract.SiloPort)]
    [InlineData(SiloContract.GatewayPort)]
    [InlineData(SiloContract.RedisPort)]
    public void Only_silos_can_reach_the_internal_ports(int port)
    {
        var rules = IngressRules().Where(r => AllowsPort(r, port)).ToArray();
        Assert.NotEmpty(rules);
        Assert.All(rules.SelectMany(r => r["from"].Items), from =>
        {
            Assert.Equal(["podSelector"], from.Entries.Keys);
            Assert.Equal(Silo, from["podSelector"]["matchLabels"].Strings);
        });
    }

    [Fact]
    public void No_ingress_rule_is_unrestricted()
    {
        static bool IsOpen(YamlValue source) =>
            source.Entries.Values.All(selector => selector.Entries.Count == 0) || source["ipBlock"].Exists;
        static bool IsUnrestricted(YamlValue rule) =>
            rule["from"].Items.Count == 0 || rule["ports"].Items.Count == 0 || rule["from"].Items.Any(IsOpen);

        Violations.AssertNone(IngressRules().Where(IsUnrestricted).Select(rule => rule.Location));
    }

    [Fact]
    public void Silos_can_reach_other_silos_and_Redis()
    {
        var egress = Manifests.Get("NetworkPolicy", "silo")["spec"]["egress"].Items;
        int[] needed = [SiloContract.SiloPort, SiloContract.GatewayPort, SiloContract.RedisPort];
        Assert.All(needed, p => Assert.Contains(egress, r => AllowsPort(r, p)));
    }

    [Theory]
    [InlineData("UDP")]
    [InlineData("TCP")]
    public void Silos_can_reach_DNS_at_any_address(string protocol)
    {
        var egress = Manifests.Get("NetworkPolicy", "silo")["spec"]["egress"].Items;
        var openPorts = egress.Where(rule => !rule["to"].Exists).SelectMany(rule => rule["ports"].Items);
        Assert.Contains(openPorts, port => port["port"].Text == "53" && port["protocol"].Text == protocol);
    }

    [Fact]
    public void Every_policy_selects_existing_pods() => Assert.All(Manifests.OfKind("NetworkPolicy"), p =>
        Assert.NotEmpty(Manifests.MatchSelector(p["spec"]["podSelector"]["matchLabels"].Strings)));

    private static IEnumerable<YamlValue> IngressRules() =>
        Manifests.OfKind("NetworkPolicy").SelectMany(p => p["spec"]["ingress"].Items);

    /// <summary>Returns true if the rule allows the port. A rule that lists no ports allows all of them.</summary>
    private static bool AllowsPort(YamlValue rule, int port) => rule["ports"].Items.Count == 0
        || rule["ports"].Items.Any(p => p["port"].Text == port.ToString());
}
