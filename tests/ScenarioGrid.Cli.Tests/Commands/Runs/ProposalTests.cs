using System.Text.Json.Nodes;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Runs;

/// <summary>The preset named "proposal", which the status describes.</summary>
public sealed class ProposalTests : IDisposable
{
    private const string Proposed = "{bridge.signers: 19, bridge.threshold: 13}";
    private const string TightLimit = "limits=[bridge.keysCompromised.mean < 0.025]";

    private readonly TempFolder _folder = new();

    public ProposalTests() => File.WriteAllText(_folder["campaign.yaml"], $$"""
        version: 1
        campaign: signers
        paths: 4096
        scenario:
          horizon: 10d
          tick: 4h
          instances:
            bridge: {kind: multisig-bridge, signers: 19, largestOrganisation: 3, keysPerOrganisation: 1,
                     tvl: 300M USD, availability: 95 %, limit: none}
        current: {bridge.signers: 5, bridge.threshold: 4}
        presets:
          proposal: {{Proposed}}
        limits:
          - bridge.keysCompromised.mean < 0.064
        """);

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_findings_and_the_list_of_runs_give_the_reason_for_a_failure()
    {
        (await RunAsync("run", TightLimit)).Expect(ExitCode.LimitViolated);

        var list = await ConsoleRun.RunAsync("list", "--runs", _folder.Path, "-o", "json");

        Assert.Single(GetSubjects("run", "limit-exceeded"));
        Assert.Contains("Proposal fails", list.Out, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task The_report_states_that_the_proposal_was_left_out()
    {
        await RunAsync("run", "sweep={only: [0]}");

        Assert.Single(GetSubjects("run", "proposal-omitted"));
    }

    [Theory]
    [InlineData("proposal: {bridge.threshold: 3}", ExitCode.Usage, "MISSING_KEY")]
    [InlineData($"Proposal: {Proposed}, proposal: {Proposed}", ExitCode.Usage, "PROPOSAL_NAME")]
    [InlineData($"proposed: {Proposed}", ExitCode.Ok, "PROPOSAL_NAME")]
    public async Task An_ambiguous_proposal_is_reported_before_the_run(string presets, int exitCode, string code)
    {
        var ended = await ConsoleRun.RunAsync("validate", _folder["campaign.yaml"], "--set", $"presets={{{presets}}}");

        Assert.Contains(code, ended.Expect(exitCode).Error, StringComparison.Ordinal);
    }

    private Task<CliResult> RunAsync(string id, params string[] overrides) => ConsoleRun.RunAsync(
    [
        "run", _folder["campaign.yaml"], "--runs", _folder.Path, "--id", id,
        .. overrides.SelectMany(value => new[] { "--set", value }),
    ]);

    private HashSet<string?> GetSubjects(string id, string code)
    {
        var findings = JsonNode.Parse(File.ReadAllText(_folder[$"{id}/report.json"]))!["findings"]!.AsArray();
        return [.. findings.Where(item => (string?)item!["code"] == code).Select(item => (string?)item!["subject"])];
    }
}
