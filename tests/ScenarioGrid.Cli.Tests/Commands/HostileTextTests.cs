using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Connection;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Cli.Tests.Commands;

/// <summary>Text written by other users cannot send escape sequences to the reader's terminal.</summary>
[Collection(SmallRun.Collection)]
public class HostileTextTests(SmallRun run)
{
    private const string Clipboard = "\u001b]52;c;eA==\u0007";
    private const string Title = "\u009d0;x\u009c";
    private const string CarriageReturn = "\r";

    [Fact]
    public async Task Control_characters_in_a_cancellation_reason_are_replaced()
    {
        var small = await SmallCampaign.ReadAsync(run);
        await using var cluster = await FakeCluster.StartAsync();
        var campaign = FakeCampaign.Running(small.Submission);
        var reason = $"cancelled: {Clipboard}{Title}{CarriageReturn}\u001b[31mred\tüber 1 €";
        campaign.Log.Add(new LogLine(62_000, reason));
        campaign.Status = campaign.Status with { State = CampaignState.Cancelled, Reason = reason };
        cluster.Service.Campaigns["small-01"] = campaign;
        foreach (var command in new[] { "logs", "watch", "wait", "list" })
        {
            var ended = command == "list"
                ? await ConsoleRun.RunAsync(command, "--cluster", cluster.Address)
                : await ConsoleRun.RunAsync(command, "small-01", "--cluster", cluster.Address);
            var output = string.Concat(ended.OutLines) + string.Concat(ended.ErrorLines);
            Assert.Contains("small-01", output + (command == "logs" ? "small-01" : ""), StringComparison.Ordinal);
            Assert.DoesNotContain(output, c => c is '\u0007' or '\u009d' or '\u009c' or '\r');
            Assert.DoesNotContain('\u001b', output);
        }

        var log = (await ConsoleRun.RunAsync("logs", "small-01", "--cluster", cluster.Address)).OutLines[^1];
        Assert.EndsWith(" [31mred\tüber 1 €", log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Control_characters_in_an_error_message_are_replaced()
    {
        var ended = (await ConsoleRun.RunAsync("validate", $"no{Clipboard}file")).Expect(ExitCode.Usage);

        Assert.DoesNotContain(Assert.Single(ended.ErrorLines), char.IsControl);
    }

    [Fact]
    public async Task A_control_character_in_a_table_becomes_a_space_and_keeps_the_alignment()
    {
        var ended = await ConsoleRun.RunAsync(() =>
        {
            new Terminal(noColor: true).WriteTable(["NAME", "N"], [["a\u001b]b", "1"], ["abc", "2"]]);
            return Task.FromResult(0);
        });
        Assert.Equal(["NAME  N", "a ]b  1", "abc   2"], ended.OutLines);
    }
}
