using System.Diagnostics;
using System.Text.Json;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Models;
using ScenarioGrid.Tests;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

[Collection(SmallRun.Collection)]
public class ValidateCommandTests
{
    private static readonly TimeSpan MaxWork = TimeSpan.FromMilliseconds(500);

    public static TheoryData<string> BadNames =>
        [.. Directory.GetFiles(BadFolder, "*.yaml").Select(f => Path.GetFileNameWithoutExtension(f)!)
            .Order(StringComparer.Ordinal)];

    private static string BadFolder { get; } = Repository.Path("tests", "corpus", "bad");

    [Theory]
    [MemberData(nameof(BadNames))]
    public async Task A_bad_file_gives_exactly_the_expected_lines_in_half_a_second(string name)
    {
        var file = Path.Combine(BadFolder, name + ".yaml");
        var ended = (await ConsoleRun.RunAsync("validate", file)).Expect(ExitCode.Usage);

        // The command has compiled the code, so this measures only the work on the file.
        var bytes = await File.ReadAllBytesAsync(file);
        var work = WorkClock.Measure(
            () => CampaignFile.Read(file, bytes, BuiltInComponents.Catalog, new DiagnosticBag()));

        Assert.InRange(work, TimeSpan.Zero, MaxWork);
        Assert.Equal(File.ReadAllLines(Path.Combine(BadFolder, name + ".expected")).Select(l => $"{file}:{l}"),
            ended.ErrorMessages);
        Assert.Empty(ended.Out);
    }

    [Fact]
    public async Task A_file_of_5_MiB_is_rejected_for_its_size()
    {
        using var folder = new TempFolder();
        await File.WriteAllBytesAsync(folder["big.yaml"], new byte[5 << 20]);
        var ended = (await ConsoleRun.RunAsync("validate", folder["big.yaml"])).Expect(ExitCode.Usage);
        Assert.StartsWith($"{folder["big.yaml"]}:1:1: SPEC_SIZE: the file has 5242880 bytes; the maximum is 4194304;",
            Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task An_endless_device_is_rejected()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs /dev/zero");
        Assert.Contains("not a regular file",
            (await ConsoleRun.RunAsync("validate", "/dev/zero")).Expect(ExitCode.Usage).Error,
            StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task A_pipe_without_a_writer_does_not_block()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs mkfifo");
        using var folder = new TempFolder();
        using var made = Process.Start("mkfifo", [folder["pipe"]]);
        await made.WaitForExitAsync();
        Assert.Contains("EMPTY", (await ConsoleRun.RunAsync("validate", folder["pipe"])).Expect(ExitCode.Usage).Error,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Errors_keep_their_positions_when_settings_are_overridden()
    {
        using var folder = new TempFolder();
        var text = await File.ReadAllTextAsync(SmallRun.File);
        await File.WriteAllTextAsync(folder["bad.yaml"], text.Replace("tick:", "tikc:", StringComparison.Ordinal));
        var plain = (await ConsoleRun.RunAsync("validate", folder["bad.yaml"])).Expect(ExitCode.Usage).ErrorLines;
        var overridden = (await ConsoleRun.RunAsync(
            "validate", folder["bad.yaml"], "--paths", "16", "--set", "description=x")).Expect(ExitCode.Usage)
                .ErrorLines;
        Assert.Equal(plain, overridden);
    }

    [Fact]
    public async Task An_error_in_an_override_names_the_override()
    {
        var ended = (await ConsoleRun.RunAsync("validate", SmallRun.File, "--paths", "0")).Expect(ExitCode.Usage);
        Assert.StartsWith("--set paths:1:1: INT_RANGE", Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
    }

    [Fact]
    public async Task JSON_output_lists_errors_and_warnings()
    {
        var good = (await ConsoleRun.RunAsync("validate", SmallRun.File, "-o", "json")).Expect(ExitCode.Ok);
        using var valid = JsonDocument.Parse(good.Out);
        Assert.True(valid.RootElement.GetProperty("valid").GetBoolean());
        Assert.Equal(12, valid.RootElement.GetProperty("cells").GetInt32());

        var bad = (await ConsoleRun.RunAsync(
            "validate", Path.Combine(BadFolder, "B13-cycle.yaml"), "-o", "json")).Expect(ExitCode.Usage);
        using var invalid = JsonDocument.Parse(bad.Out);
        var problem = Assert.Single(invalid.RootElement.GetProperty("problems").EnumerateArray());
        Assert.Equal(("CYCLE", 12), (problem.GetProperty("code").GetString(), problem.GetProperty("line").GetInt32()));
        Assert.Empty(bad.Error);
    }

    [Fact]
    public async Task A_missing_file_is_reported_in_one_line() =>
        Assert.Equal(["there is no file nowhere.yaml"], (await ConsoleRun.RunAsync("validate", "nowhere.yaml"))
            .Expect(ExitCode.Usage).ErrorLines);

    [Fact]
    public async Task A_valid_file_is_summarised_on_standard_output()
    {
        var ended = (await ConsoleRun.RunAsync("validate", SmallRun.File)).Expect(ExitCode.Ok);
        var summary = $"{SmallRun.File}: valid: 4 instances, 0 shocks, 12 configurations x 64 paths x 240 ticks";
        Assert.StartsWith($"{summary}\ntime grid: 240 ticks of ", ended.Out, StringComparison.Ordinal);
        Assert.Empty(ended.Error);
    }

    [Theory]
    [InlineData("paths", "write name=value")]
    [InlineData("pol.fee=1 bps", "does not match any key, instance or stress entry")]
    public async Task An_invalid_override_is_rejected(string set, string message)
    {
        var ended = (await ConsoleRun.RunAsync("validate", SmallRun.File, "--set", set)).Expect(ExitCode.Usage);
        Assert.Contains(message, Assert.Single(ended.ErrorLines), StringComparison.Ordinal);
    }
}
