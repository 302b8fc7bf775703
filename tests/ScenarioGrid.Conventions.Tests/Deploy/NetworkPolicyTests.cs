namespace ScenarioGrid.Conventions.Tests.Deploy;

/// <summary>Checks which connections the network policies allow in the cluster's namespace.</summary>
public class NetworkPolicyTests
{
    private static readonly Dictionary<string, string> Silo = new() { ["app.kubernetes.io/name"] = "silo" };

<<<<<<< ours
    [Fact]
    public void Nothing_is_allowed_but_what_is_named()
    {
        var policy = Manifests.Get("NetworkPolicy", "deny-all")["spec"];
        Assert.True(policy["podSelector"].Exists);
        Assert.Empty(policy["podSelector"].Entries);
        Assert.Equal(["Ingress", "Egress"], policy["policyTypes"].Texts);
        Assert.False(policy["ingress"].Exists || policy["egress"].Exists);
    }

||||||| base
    [Fact]
    public void Nothing_is_allowed_but_what_is_named()
    {
        var policy = Manifests.One("NetworkPolicy", "deny-all")["spec"];
        Assert.True(policy["podSelector"].IsThere);
        Assert.Empty(policy["podSelector"].Entries);
        Assert.Equal(["Ingress", "Egress"], policy["policyTypes"].Texts);
        Assert.False(policy["ingress"].IsThere || policy["egress"].IsThere);
    }

=======
>>>>>>> theirs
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
    public void No_ingress_rule_is_unrestricted() => Faults.None(IngressRules()
        .Where(r => r["from"].Items.Count == 0 || r["ports"].Items.Count == 0
            || r["from"].Items.Any(f => f.Entries.Values.All(s => s.Entries.Count == 0) || f["ipBlock"].Exists))
        .Select(r => r.Location));

    [Fact]
<<<<<<< ours
    public void HTTP_comes_from_labelled_namespaces()
    {
        var rule = Assert.Single(Ingress(), r => Opens(r, SiloContract.HttpPort));
        var from = Assert.Single(rule["from"].Items);
        Assert.NotEmpty(from["namespaceSelector"]["matchLabels"].Entries);
    }

    [Fact]
    public void Redis_opens_no_connection_and_silos_reach_what_they_need()
||||||| base
    public void HTTP_comes_from_labelled_namespaces()
    {
        var rule = Assert.Single(Ingress(), r => Opens(r, Contract.HttpPort));
        var from = Assert.Single(rule["from"].Items);
        Assert.NotEmpty(from["namespaceSelector"]["matchLabels"].Entries);
    }

    [Fact]
    public void Redis_opens_no_connection_and_silos_reach_what_they_need()
=======
    public void Silos_can_reach_other_silos_Redis_and_DNS()
>>>>>>> theirs
    {
<<<<<<< ours
        Assert.Empty(Manifests.Get("NetworkPolicy", "redis")["spec"]["egress"].Items);
        var egress = Manifests.Get("NetworkPolicy", "silo")["spec"]["egress"].Items;
        int[] needed = [SiloContract.SiloPort, SiloContract.GatewayPort, SiloContract.RedisPort, 53];
        Assert.All(needed, p => Assert.Contains(egress, r => Opens(r, p)));
        var anywhere = egress.Where(r => r["to"].Items.Count == 0).SelectMany(r => r["ports"].Items)
            .Select(p => p["port"].Text);
        Assert.Equal(["443", "6443", "4317", "4318"], anywhere);
||||||| base
        Assert.Empty(Manifests.One("NetworkPolicy", "redis")["spec"]["egress"].Items);
        var egress = Manifests.One("NetworkPolicy", "silo")["spec"]["egress"].Items;
        int[] needed = [Contract.SiloPort, Contract.GatewayPort, Contract.RedisPort, 53];
        Assert.All(needed, p => Assert.Contains(egress, r => Opens(r, p)));
        var anywhere = egress.Where(r => r["to"].Items.Count == 0).SelectMany(r => r["ports"].Items)
            .Select(p => p["port"].Text);
        Assert.Equal(["443", "6443", "4317", "4318"], anywhere);
=======
        var egress = Manifests.One("NetworkPolicy", "silo")["spec"]["egress"].Items;
        int[] needed = [Contract.SiloPort, Contract.GatewayPort, Contract.RedisPort, 53];
        Assert.All(needed, p => Assert.Contains(egress, r => AllowsPort(r, p)));
>>>>>>> theirs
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
