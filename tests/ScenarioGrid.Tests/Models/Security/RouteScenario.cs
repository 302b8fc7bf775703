using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Models.Security;

/// <summary>A small system whose routes are compared with simulated attacks.</summary>
/// <param name="Horizon">The length of a path.</param>
/// <param name="Tick">The length of every tick.</param>
/// <param name="Instances">One line of YAML for each instance.</param>
internal sealed record RouteScenario(string Horizon, string Tick, params string[] Instances)
{
    /// <summary>Returns an amount as a campaign states it.</summary>
    public static string Dollars(double? amount) => FormattableString.Invariant($"{amount:F2} USD");

    /// <summary>Asserts that a route's amount is within a relative tolerance of the expected one.</summary>
    public static void AssertClose(double expected, double? actual, double tolerance) =>
        Assert.Equal(expected, Assert.NotNull(actual), tolerance * expected);

    /// <summary>Returns the routes against an instance, given the keys of the attack "thief", if any.</summary>
    public IReadOnlyList<AttackRoute> GetRoutes(string instance, string? attack = null) =>
        new ExactAnalysis(TestCampaigns.Parse(Format(attack)).Instances).GetRoutes(instance);

    /// <summary>Returns the route of a name.</summary>
    public AttackRoute GetRoute(string instance, string name, string? attack = null) =>
        Assert.Single(GetRoutes(instance, attack), route => route.Name == name);

    /// <summary>Returns the mean of each measure, given the keys of the attack "thief", if any.</summary>
    public Func<string, double> Simulate(string? attack = null) => CampaignRun.Means(Format(attack));

    private string Format(string? attack) => $"""
        version: 1
        campaign: routes
        paths: 8
        scenario:
          horizon: {Horizon}
          tick: {Tick}
          stressTick: {Tick}
          instances:
            {string.Join("\n    ", Instances)}
          {(attack is null ? "" : "stress: [{name: thief, at: 0s, " + attack + "}]")}
        """;
}
