using System.Net;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The replay of a campaign with several cases shows only the figures of the chosen one.</summary>
[Trait("Length", "Long")]
public sealed class ReplayCaseTests
{
    [Fact]
    public async Task Each_case_has_its_own_losses_charts_and_command()
    {
        await using var site = await PageSite.StartAsync();
        await BridgeCampaign.RunAsync(
            site.Root, "run", "sweep={bridge.bucketCapacity: [12M USD]}", "uncertainties={bridge.detectionTime: [3h]}");
        var pages = new List<string>();
        var outcomes = new List<string>();
        foreach (var number in new[] { 0, 1, 2 })
        {
            var page = WebUtility.HtmlDecode(await site.Client.GetStringAsync($"runs/run/replay?cell=0&case={number}"));
            var arguments = Regex.Match(page, "<pre>scenariogrid (.*)</pre>").Groups[1].Value.Split(' ');
            var trace = (await ConsoleRun.RunAsync([.. arguments.Select(word => word.Trim('\''))])).Expect(ExitCode.Ok);
            var outcome = Regex.Match(page, "(?s)<h3>Outcome</h3>.*?<li>(.*?)</li>").Groups[1].Value;

            Assert.Contains(outcome, Regex.Replace(trace.Out, @"\s+", " "), StringComparison.Ordinal);
            pages.Add(page);
            outcomes.Add(outcome);
        }

        Assert.Distinct(outcomes);
        Assert.Contains("Mean over all paths: value stolen", pages[0], StringComparison.Ordinal);
        Assert.DoesNotContain("value stolen", pages[2], StringComparison.Ordinal);
        Assert.DoesNotContain("more harmful tactic", pages[2], StringComparison.Ordinal);
        Assert.Contains("data-chart=\"measure-bridge-delay", pages[2], StringComparison.Ordinal);
    }
}
