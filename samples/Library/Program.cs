using ScenarioGrid.Analysis;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;

var path = Path.Combine(AppContext.BaseDirectory, "lending.yaml");
var campaign = CampaignLoader.Load(path, BuiltInComponents.Catalog);

var result = await CampaignRunner.RunAsync(campaign);

Console.WriteLine("Liquidation threshold   Mean bad debt in USD (95 % confidence interval)");
for (var cell = 0; cell < result.Results.Count; cell++)
{
    var threshold = result.GetSettings(cell)["loans.liquidationThreshold"];
    var badDebt = result.GetEstimate(cell, "loans.badDebt.mean");
    Console.WriteLine($"{threshold,21:P0}   {badDebt.Value:N0} ({badDebt.Low:N0} to {badDebt.High:N0})");
}

// If no configuration passes, the recommendation is only the one that comes closest.
if (result.Frontier.Recommendation is { } recommendation
    && result.Assessment.GetVerdict(recommendation.Cell).Status == RunStatus.Pass)
{
    var threshold = result.GetSettings(recommendation.Cell.Index)["loans.liquidationThreshold"];
    Console.WriteLine($"Recommended threshold: {threshold:P0}");
}

Console.WriteLine($"Status: {result.Assessment.Status}");
foreach (var finding in result.Assessment.Findings)
{
    Console.WriteLine($"  {finding.Severity}: {finding.Code} {finding.Subject} {string.Join(' ', finding.Figures)}");
}

Console.WriteLine($"Result hash: {result.ResultHash}");
return result.Assessment.Status == RunStatus.Pass ? 0 : 1;
