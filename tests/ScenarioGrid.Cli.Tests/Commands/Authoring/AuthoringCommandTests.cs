using System.Text.Json;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Models;

namespace ScenarioGrid.Cli.Tests.Commands.Authoring;

/// <summary>Commands that need no run: plan, explain, init, completion and version.</summary>
[Collection(SmallRun.Collection)]
[Trait("Run", "Nightly")]
public class AuthoringCommandTests(SmallRun run)
{
    public static TheoryData<string> Kinds =>
        [.. BuiltInComponents.Catalog.Components.Keys.Concat(BuiltInComponents.Catalog.Shocks.Keys)
            .Order(StringComparer.Ordinal)];

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_plan_names_cells_paths_ticks_memory_and_time()
    {
        var table = (await ConsoleRun.RunAsync("plan", SmallRun.File)).Expect(ExitCode.Ok);
        Assert.Contains("12 configurations  (twap.window 3 x pool.fee 4)", table.Out, StringComparison.Ordinal);
        Assert.Contains("left out   ", table.Out, StringComparison.Ordinal);
        Assert.Contains("showing 5 of 12 configurations", table.Error, StringComparison.Ordinal);

        var onCluster = await ConsoleRun.RunAsync("plan", SmallRun.File, "--workers", "4096", "-o", "json");
        using var json = JsonDocument.Parse(onCluster.Expect(ExitCode.Ok).Out);
        Assert.NotEmpty(json.RootElement.GetProperty("leftOut").EnumerateArray());
        Assert.Equal(4096, json.RootElement.GetProperty("workers").GetInt32());
        Assert.InRange(json.RootElement.GetProperty("usefulWorkers").GetInt32(), 1, 64);
        Assert.Equal(12L * 64 * 240, json.RootElement.GetProperty("pathTicks").GetInt64());
        double GetSeconds(string name) => json.RootElement.GetProperty($"seconds{name}").GetDouble();
        Assert.True(GetSeconds("Least") > 0);
        Assert.InRange(GetSeconds("Estimated"), GetSeconds("Least"), GetSeconds("Most"));
        Assert.InRange(json.RootElement.GetProperty("memoryBytesPerWorker").GetInt64(), 10_000, 10_000_000);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_plan_of_five_million_cells_takes_no_more_memory_than_one_of_twelve()
    {
        const string Windows = "sweep.twap.window={from: 1m, to: 2h, steps: 2000}";
        const string Fees = "sweep.pool.fee={from: 1 bps, to: 90 bps, steps: 2500}";
        var ended = (await ConsoleRun.RunAsync(
            "plan", SmallRun.File, "-o", "csv", "--set", Windows, "--set", Fees)).Expect(ExitCode.Ok);
        Assert.Equal(6, ended.OutLines.Length);
        Assert.Contains("showing 5 of 5,000,000 configurations", ended.Error, StringComparison.Ordinal);

        // The command allocates an amount that depends on timing, so only the plan itself is measured.
        var problems = new DiagnosticBag();
        var bytes = await File.ReadAllBytesAsync(SmallRun.File);
        var source = CampaignSource.Open(SmallRun.File, bytes, BuiltInComponents.Catalog, problems)!;
        source.Bind([], problems);
        var before = GC.GetAllocatedBytesForCurrentThread();
        var plan = new ScenarioPlan(source.Bind([Windows, Fees], problems)!);
        Assert.Equal(2, plan.Cells.Settings(4_999_999).Length);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 5_000_000);
    }

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(Kinds))]
    public async Task Every_kind_and_each_of_its_parameters_is_explained(string name)
    {
        using var json = JsonDocument.Parse(
            (await ConsoleRun.RunAsync("explain", name, "-o", "json")).Expect(ExitCode.Ok).Out);
        Assert.NotEmpty(json.RootElement.GetProperty("summary").GetString()!);
        Assert.NotEmpty(json.RootElement.GetProperty("remarks").GetString()!);
        foreach (var parameter in json.RootElement.GetProperty("parameters").EnumerateArray())
        {
            var part = $"{name}.{parameter.GetProperty("name").GetString()}";
            var page = (await ConsoleRun.RunAsync("explain", part)).Expect(ExitCode.Ok).Out;
            Assert.StartsWith($"{part}  (parameter)\n", page, StringComparison.Ordinal);
            Assert.NotEmpty(parameter.GetProperty("meaning").GetString()!);
        }
    }

    [Theory]
    [InlineData("es99", "(statistic)")]
    [InlineData("p99.9", "Smallest value that at least 99.9 % of the paths do not exceed.")]
    [InlineData("duration", "(unit)")]
    [InlineData("bps", "0.0001")]
    [InlineData("twap-oracle.lag", "(measure)")]
    [InlineData("twap-oracle.venue", "(slot)")]
    [InlineData("price-path", "logShift")]
    [InlineData("expected shortfall (ES 99) of bad debt", "INSTANCE.badDebt.es99")]
    [InlineData("Probability of a successful attack (twap-manipulation)", "twap-manipulation.success")]
    [InlineData("stolen", "multisig-bridge.stolen")]
    [InlineData("bridge.delayMax", "multisig-bridge.delayMax")]
    [InlineData("hidden-loss", "open run")]
    [InlineData("annualLoss", "attack route")]
    public async Task Statistics_units_ports_and_shocks_are_explained(string name, string text) =>
        Assert.Contains(
            text, (await ConsoleRun.RunAsync("explain", name)).Expect(ExitCode.Ok).Out, StringComparison.Ordinal);

    [Theory]
    [InlineData("twap-orcle", "(did you mean 'twap-oracle'?)")]
    [InlineData("twap-oracle.windw", "(did you mean 'window'?)")]
    [InlineData("VaR 99 of bad debts", "(did you mean 'bad debt'?)")]
    [InlineData("bookThreshold", "(did you mean cdp-lending.bookThreshold or compound-lending.bookThreshold?)")]
    public async Task An_unknown_name_gets_a_suggestion(string name, string suggestion) =>
        Assert.EndsWith(suggestion, (await ConsoleRun.RunAsync("explain", name)).Expect(ExitCode.NotFound).Error.Trim(),
            StringComparison.Ordinal);

    [Fact]
    [Trait("Covers", "EveryKind")]
    public async Task Explain_without_a_name_lists_everything()
    {
        using var json = JsonDocument.Parse(
            (await ConsoleRun.RunAsync("explain", "-o", "json")).Expect(ExitCode.Ok).Out);
        string[] Names(string table) =>
            [.. json.RootElement.GetProperty(table).EnumerateArray().Select(r => r.GetProperty("name").GetString()!)];
        Assert.Equal(BuiltInComponents.Catalog.Components.Keys.Order(StringComparer.Ordinal), Names("kinds")
            .Concat(Names("attacks")).Order(StringComparer.Ordinal));
        Assert.Equal(BuiltInComponents.Catalog.Shocks.Keys.Order(StringComparer.Ordinal), Names("shocks"));
        Assert.Contains("es99", Names("statistics"));
        Assert.Contains("html", Names("formats"));
    }

    [Fact]
    public async Task Init_writes_a_valid_campaign_with_its_schema_and_overwrites_nothing()
    {
        using var folder = new TempFolder();
        var to = folder["new"];
        var written = (await ConsoleRun.RunAsync("init", "bridge", "--dir", to)).Expect(ExitCode.Ok).OutLines;
        Assert.Equal([Path.Combine(to, "campaign.yaml"), Path.Combine(to, "scenariogrid.schema.json")], written);
        (await ConsoleRun.RunAsync("validate", written[0])).Expect(ExitCode.Ok);
        Assert.Equal((await ConsoleRun.RunAsync("schema")).Out, await File.ReadAllTextAsync(written[1]));

        await File.WriteAllTextAsync(written[0], "mine");
        var again = (await ConsoleRun.RunAsync("init", "bridge", "--dir", to)).Expect(ExitCode.Usage);
        Assert.Contains("exists and is not overwritten", Assert.Single(again.ErrorLines), StringComparison.Ordinal);
        Assert.Equal("mine", await File.ReadAllTextAsync(written[0]));
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData("scenariogrid va", "validate")]
    [InlineData("scenariogrid resume ", "done")]
    [InlineData("scenariogrid run --blo", "--block")]
    public async Task Commands_options_and_run_ids_are_completed(string line, string completed)
    {
        var length = line.Length.ToString(System.Globalization.CultureInfo.InvariantCulture);
        using var child = CliProcess.StartWith(new() { ["SCENARIOGRID_RUNS"] = run.Root }, $"[suggest:{length}]", line);
        Assert.Contains(completed, (await child.WaitForExitAsync()).Expect(ExitCode.Ok).OutLines);
    }

    [SkippableFact]
    public async Task The_bash_script_completes_a_command()
    {
        using var child = CliProcess.StartShell(
            "scenariogrid() { dotnet exec \"$SG_DLL\" \"$@\"; }; source <($SG completion bash); "
            + "COMP_WORDS=(scenariogrid ver); COMP_LINE='scenariogrid ver' COMP_POINT=16 COMP_CWORD=1; "
            + "_scenariogrid; echo \"${COMPREPLY[*]}\"");
        Assert.Equal("verify version", (await child.WaitForExitAsync()).Expect(ExitCode.Ok).Out.Trim());
    }

    [Theory]
    [InlineData("bash", "complete ")]
    [InlineData("zsh", "#compdef scenariogrid")]
    [InlineData("fish", "complete -c scenariogrid")]
    [InlineData("pwsh", "Register-ArgumentCompleter")]
    public async Task Every_shell_has_a_script(string shell, string text) =>
        Assert.Contains(
            text, (await ConsoleRun.RunAsync("completion", shell)).Expect(ExitCode.Ok).Out, StringComparison.Ordinal);

    [Fact]
    public async Task Version_names_runtime_and_cores()
    {
        using var json = JsonDocument.Parse(
            (await ConsoleRun.RunAsync("version", "-o", "json")).Expect(ExitCode.Ok).Out);
        Assert.StartsWith(".NET 11", json.RootElement.GetProperty("runtime").GetString(), StringComparison.Ordinal);
        Assert.Contains(json.RootElement.GetProperty("simdBits").GetString(), (string[])["64", "128", "256", "512"]);
    }
}
