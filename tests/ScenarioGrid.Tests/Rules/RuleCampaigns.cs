using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Tests.Rules;

/// <summary>Helpers that write and evaluate small campaigns with rules.</summary>
internal static class RuleCampaigns
{
    /// <summary>Returns a campaign of ten hours whose last instance is the rule r. Its keys are on line 11.</summary>
    public static string Create(string keys, string rest = "", string tick = "1h") => $$"""
        version: 1
        campaign: rules
        paths: 24
        scenario:
          horizon: 10h
          tick: {{tick}}
          instances:
            eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
            pool: {kind: constant-product-venue, market: eth}
            chain-a: {kind: proof-of-stake-chain}
            r: {kind: rule, {{keys}}}
        {{rest}}
        """;

    /// <summary>Returns a statistic of a measure in the base case, such as "r.loss.mean".</summary>
    public static double Estimate(Campaign campaign, string figure, int cell = 0)
    {
        var result = CellRunner.Run(new ScenarioPlan(campaign), [cell]).Single();
        Assert.Null(result.Error);
        var dot = figure.LastIndexOf('.');
        var statistic = campaign.Statistics.ToList().IndexOf(figure[(dot + 1)..]);
        return result.At(campaign.IndexOfMeasure(figure[..dot]), statistic, campaign.Statistics.Count).Value;
    }

    /// <summary>Returns the only error of a campaign, which must concern a formula.</summary>
    public static Diagnostic GetError(string text)
    {
        var problems = new DiagnosticBag();
        CampaignFile.Read(text, BuiltInComponents.Catalog, problems);
        var error = Assert.Single(problems.Sorted());
        Assert.Equal("FORMULA", error.Code);
        return error;
    }
}
