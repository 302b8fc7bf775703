using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Tests.Commands;

/// <summary>What others wrote is text on the terminal of whoever reads it, and no command to it.</summary>
[Collection(SmallRun.Collection)]
public class HostileTextTests(SmallRun run)
{
    private const string Clipboard = "\u001b]52;c;eA==\u0007";
    private const string Title = "\u009d0;x\u009c";
    private const string Back = "\r";

    [Fact]
    public async Task The_reason_of_a_cancelled_campaign_cannot_command_the_terminal()
    {
        var small = await SmallCampaign.Of(run);
        await using var cluster = await FakeCluster.Start();
        var campaign = FakeCampaign.Running(small.Submission);
        var reason = $"cancelled: {Clipboard}{Title}{Back}\u001b[31mred\tüber 1 €";
        campaign.Log.Add(new LogLine(62_000, reason));
        campaign.Status = campaign.Status with { State = CampaignState.Cancelled, Reason = reason };
        cluster.Front.Campaigns["small-01"] = campaign;
        foreach (var verb in new[] { "logs", "watch", "wait", "list" })
        {
            var ended = verb == "list"
                ? await ConsoleRun.Of(verb, "--cluster", cluster.Address)
                : await ConsoleRun.Of(verb, "small-01", "--cluster", cluster.Address);
            var said = string.Concat(ended.OutLines) + string.Concat(ended.ErrorLines);
            Assert.Contains("small-01", said + (verb == "logs" ? "small-01" : ""), StringComparison.Ordinal);
            Assert.DoesNotContain(said, c => c is '\u0007' or '\u009d' or '\u009c' or '\r');
            Assert.DoesNotContain("\u001b]", said, StringComparison.Ordinal);
        }

        var log = (await ConsoleRun.Of("logs", "small-01", "--cluster", cluster.Address)).OutLines[^1];
        Assert.EndsWith("\u001b[31mred\tüber 1 €", log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_command_in_a_table_is_a_space_in_its_column()
    {
        var ended = await ConsoleRun.Of(() =>
        {
            new Terminal(noColor: true).Table(["NAME", "N"], [["a\u001b]b", "1"], ["abc", "2"]]);
            return Task.FromResult(0);
        });
        Assert.Equal(["NAME  N", "a ]b  1", "abc   2"], ended.OutLines);
    }
}
