using ScenarioGrid.Client;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

var campaign = CampaignLoader.Load(Path.Combine(AppContext.BaseDirectory, "lending.yaml"), BuiltInComponents.Catalog);
var progress = new Progress<RunProgress>(run => Console.Error.WriteLine($"{run.Done} of {run.Cells} configurations"));
using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(10));

// The address is http(s)://host:port or, for an Orleans client, redis://host:port.
await using var grid = await GridClient.ConnectAsync(args is [var address] ? address : "http://localhost:8080");
var result = await grid.RunAsync(campaign, progress, timeout.Token);

Console.WriteLine($"Status: {result.Assessment.Status}");
Console.WriteLine($"Action: {result.Assessment.Action}, configuration {result.Frontier.Recommendation?.Cell.Index}");
foreach (var finding in result.Assessment.Findings)
{
    Console.WriteLine($"  {finding.Severity}: {finding.Code} {finding.Subject} {string.Join(' ', finding.Figures)}");
}

Console.WriteLine($"Result hash: {result.ResultHash}");
