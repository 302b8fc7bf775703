using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Engine.Inputs.DataFormats;

public class ParameterBoundTests
{
    [Fact]
    public void A_bound_is_accepted_although_its_percentage_is_rounded()
    {
        var campaign = """
            version: 1
            campaign: bounds
            paths: 8
            scenario:
              horizon: 1h
              tick: 1m
              instances:
                eth: {kind: gbm-market}
              stress:
                - {at: 0s, shock: price-jump, market: eth, size: -99.9 %}
            """;
        TestCampaigns.Parse(campaign);

        var problems = new DiagnosticBag();
        var beyond = campaign.Replace("99.9 %", "99.901 %", StringComparison.Ordinal);
        CampaignFile.Read(beyond, BuiltInComponents.Catalog, problems);
        Assert.Contains("between -99.9 % and", problems.ToString(), StringComparison.Ordinal);
    }

    /// <summary>The maximum of mtbf is 37,037.04 days, which four digits round up to 37,040.</summary>
    [Theory]
    [InlineData("99999d")]
    [InlineData("0d")]
    [InlineData("1s")]
    public void The_bounds_that_an_error_names_are_accepted(string value)
    {
        static string Create(string mtbf) => $$"""
            version: 1
            campaign: bounds
            paths: 8
            scenario:
              horizon: 1m
              tick: 1s
              instances:
                rpc: {kind: service-pool, mtbf: {{mtbf}} }
            """;

        var problems = new DiagnosticBag();
        CampaignFile.Read(Create(value), BuiltInComponents.Catalog, problems);
        var bounds = problems.ToString().Trim().Split(" between ")[1].Split(" and ");
        Assert.Equal(2, bounds.Length);
        Assert.All(bounds, bound => TestCampaigns.Parse(Create(bound)));
    }
}
