using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli.Commands.Doctor;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests.Commands.Doctor;

[Collection(SmallRun.Collection)]
public partial class DoctorCommandTests
{
    [Fact]
    public async Task A_working_installation_passes_and_leaves_no_file()
    {
        using var folder = new TempFolder();

        var ended = await ConsoleRun.RunAsync("doctor", "--runs", folder["runs"], "-c", "none", "-o", "json");

        Assert.Subset(
            FindChecks(ended.Expect(ExitCode.Ok), "ok").ToHashSet(),
            new HashSet<string> { "runs-folder", "reproducibility" });
        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));
    }

    [Fact]
    public void Other_results_fail_the_reference_simulation() =>
        Assert.Equal(DiagnosisStatus.Failed, ReferenceSimulation.Check("0", CancellationToken.None).Status);

    [Fact]
    [Trait("Length", "Long")]
    public async Task All_problems_are_reported_at_once_and_without_secrets()
    {
        const string Secret = "canary";
        var variables = new Dictionary<string, string>
        {
            ["SCENARIOGRID_RUNS"] = SmallRun.File,
            ["SCENARIOGRID_PLUGINS"] = "missing.dll",
            ["SCENARIOGRID_TOKN"] = Secret,
            ["SCENARIOGRID_TOKEN"] = Secret,
            ["SCENARIOGRID_TOKEN_FILE"] = Secret,
            ["SCENARIOGRID_RPC_URL"] = $"ftp://localhost/{Secret}",
            ["SCENARIOGRID_CLUSTER"] = $"http://localhost?token={Secret}",
        };

        using var child = CliProcess.StartWith(variables, "doctor", "-o", "json");
        var ended = (await child.WaitForExitAsync()).Expect(ExitCode.Failed);

        Assert.Equal(["runs-folder", "plugins", "variables", "variables", "cluster"], FindChecks(ended, "failed"));
        Assert.Contains("to SCENARIOGRID_TOKEN.", ended.Out, StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, ended.Out + ended.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_value_that_a_silo_would_reject_is_reported()
    {
        var variables = new Dictionary<string, string> { ["SCENARIOGRID_WORKERS"] = "many" };

        using var child = CliProcess.StartWith(variables, "doctor", "--cluster", "none", "-o", "json");

        Assert.Equal(["variables"], FindChecks((await child.WaitForExitAsync()).Expect(ExitCode.Failed), "failed"));
    }

    [Fact]
    public void Every_variable_in_the_sources_is_known()
    {
        var names = Directory.EnumerateFiles(Repository.Path("src"), "*.cs", SearchOption.AllDirectories)
            .SelectMany(file => Variable().Matches(File.ReadAllText(file)))
            .Select(match => match.Groups[1].Value);

        Assert.Empty(names.Except(SettingChecks.KnownVariables));
    }

    private static IEnumerable<string> FindChecks(CliResult ended, string status) =>
        from check in JsonNode.Parse(ended.Out)!["checks"]!.AsArray()
        where (string?)check!["status"] == status
        select (string)check!["check"]!;

    [GeneratedRegex("\"(SCENARIOGRID_[A-Z_]+)\"")]
    private static partial Regex Variable();
}
