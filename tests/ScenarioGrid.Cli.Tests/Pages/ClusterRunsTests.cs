using System.Text;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Models;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The campaigns of a cluster as the source of the pages.</summary>
public sealed class ClusterRunsTests
{
    private static readonly string Text = Encoding.UTF8.GetString(ExampleCampaigns.Read("oracle-window"));

    private readonly FakeCampaignService _front = new();

    [Theory]
    [InlineData("bob", 1)]
    [InlineData("ann", 2)]
    public async Task Campaigns_with_the_same_id_do_not_share_cached_values(string second, long submittedMs)
    {
        var runs = new ClusterRuns(_front, BuiltInComponents.Catalog, "http://grid.example", TimeProvider.System);
        using var board = new RunCache(runs, TimeProvider.System);
        foreach (var (owner, when) in new[] { ("ann", 1L), (second, submittedMs) })
        {
            var caller = new Caller(owner, Role.Submitter);
            var text = $"{Text}# {owner} {when}\n";
            _front.Campaigns.Clear();
            await runs.StartAsync(text, caller);
            _front["small-01"].Status = _front["small-01"].Status with { SubmittedMs = when };
            var run = Assert.Single(await runs.ListAsync([], caller, default));

            Assert.Equal(
                text, await board.GetOrComputeAsync(run, "text", caller, folder => folder.Campaign.Text, default));
        }
    }

    [Fact]
    public async Task A_campaign_on_which_silos_disagree_does_not_pass()
    {
        var runs = new ClusterRuns(_front, BuiltInComponents.Catalog, "http://grid.example", TimeProvider.System);
        await runs.StartAsync(Text, Caller.Local);
        _front["small-01"].Status = _front["small-01"].Status with
        {
            State = CampaignState.Completed, Passing = 3, Counts = new() { [CounterNames.Disputed] = 2 },
        };

        var run = Assert.Single(await runs.ListAsync([], Caller.Local, default));

        Assert.Equal("? Disputed: silos disagree on 2 of the results", run.Summary.Verdict);
    }
}
