using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.VisualBasic.FileIO;
using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Tests.Plugins;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Cli.Tests.Records;

/// <summary>Everything that earlier releases stored still opens. See tests/fixtures/README.md.</summary>
[Collection(SmallRun.Collection)]
[Trait("Length", "Long")]
public sealed class FixtureTests : IDisposable
{
    /// <summary>Without these settings, the fixtures would expire.</summary>
    private static readonly Dictionary<string, string> KeepForEver = new()
    {
        ["SCENARIOGRID_RETENTION_DAYS"] = "0", ["SCENARIOGRID_HISTORY_DAYS"] = "0",
    };

    private readonly TempFolder _folder = new();

    private string[] Runs => ["--runs", _folder["runs"]];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("678b9c86")]
    [InlineData("0.1.0")]
    [InlineData("manifest-3")]
    [InlineData("78bc46076")]
    [InlineData("replacements")]
    [InlineData("manifest-4")]
    public async Task Every_verdict_and_figure_of_a_run_folder_comes_back(string release)
    {
        var expected = Unpack($"{release}/runs");

        await CheckAsync(expected, arguments => RunAsync([.. arguments, .. Runs]));

        foreach (var run in Directory.GetDirectories(_folder["runs"]))
        {
            var report = Path.Combine(run, RunLayout.Report);
            var screen = await ConsoleRun.RunAsync("show", run);
            Assert.DoesNotContain("warning", screen.Expect(ExitCode.Ok).Error, StringComparison.Ordinal);
            if (File.Exists(report))
            {
                Assert.Equal(File.ReadAllText(report), (await RunAsync(["show", run, "-o", "json"])).Out);
                Assert.DoesNotContain("No report", screen.Out, StringComparison.Ordinal);
            }
        }
    }

    [Theory]
    [InlineData("0.1.0")]
    [InlineData("manifest-3")]
    [InlineData("78bc46076")]
    public void A_stored_report_satisfies_the_schema_of_its_version(string release)
    {
        Extract($"{release}/runs");
        var schema = JsonNode.Parse(File.ReadAllText(Repository.Path("docs/reference/report.schema.json")))!.AsObject();

        var reports = Directory.GetDirectories(_folder["runs"])
            .SelectMany(run => Directory.GetFiles(run, RunLayout.Report)).ToList();

        Assert.NotEmpty(reports);
        Assert.All(reports, path => Assert.Empty(MiniSchema.Validate(schema, JsonNode.Parse(File.ReadAllText(path)))));
    }

    [Theory]
    [InlineData("0.1.0")]
    [InlineData("78bc46076")]
    public async Task Every_snapshot_and_entry_of_a_state_folder_comes_back(string release) =>
        await CheckAsync(
            Unpack($"{release}/state"), arguments => StartAsync([.. arguments, "--state", _folder["runs/.state"]]));

    [Fact]
    public async Task A_plug_in_that_was_built_for_a_release_runs_without_a_new_build()
    {
        Extract("78bc46076/plugin");
        var plugin = _folder["plugin/ScenarioGrid.TestPlugin.dll"];

        var ended = await StartAsync(["run", PluginCopy.Campaign, "--plugin", plugin, "-o", "json", .. Runs]);

        var counts = JsonNode.Parse(ended.Expect(ExitCode.Ok).Out)!["counts"]!;
        Assert.Equal(2, (int)counts["total"]!);
    }

    [SkippableTheory]
    [InlineData("678b9c86/redis")]
    [InlineData("0.1.0/redis")]
    [InlineData("0.1.0/garnet")]
    [InlineData("manifest-3/redis")]
    [InlineData("78bc46076/redis")]
    [InlineData("78bc46076/garnet")]
    [InlineData("garnet-2/garnet")]
    [InlineData("manifest-4/redis")]
    public async Task Every_campaign_snapshot_and_monitor_of_a_store_comes_back(string fixture)
    {
        Skip.If(fixture.EndsWith("redis", StringComparison.Ordinal) && StoreProgram.FindRedis() is null, "needs Redis");
        var expected = Unpack(fixture);
        var cluster = _folder[".scenariogrid"];
        File.Create(Path.Combine(cluster, ClusterSecretFiles.LockFile)).Dispose();
        try
        {
            (await StartAsync(["cluster", "up", "--silos", "1", "--dir", cluster])).Expect(ExitCode.Ok);

            await CheckAsync(expected, arguments => RunAsync(
                [.. arguments, "--cluster", $"local:{cluster}",
                    .. arguments[0] is "instance" or "monitor" ? [] : Runs]));

            await using var grid = await GridClient.ConnectAsync($"local:{cluster}");
            foreach (var status in (await grid.Service.ListAsync(Caller.Local)).Where(status => status.Passing >= 0))
            {
                var result = await grid.GetResultAsync(status.Campaign, BuiltInComponents.Catalog);
                Assert.Equal(
                    (status.Status, status.Passing), (result.Assessment.Status, result.Assessment.Counts.Passing));
                Assert.InRange(result.Results.Count, status.Cells, int.MaxValue);
            }
        }
        finally
        {
            await ConsoleRun.RunAsync("cluster", "down", "--dir", cluster);
        }
    }

    [Fact]
    public void A_stored_token_keeps_its_name_and_role()
    {
        SecretFile.Write(_folder["tokens"], File.ReadAllText(Repository.Path("tests/fixtures/0.1.0/tokens")));

        var entry = new TokenFile(_folder["tokens"], TimeProvider.System, Assert.Fail).FindById("000000000000");

        Assert.Equal(("local", Role.Operator), (entry?.Name, entry?.Role));
    }

    private static async Task<CliResult> StartAsync(string[] arguments)
    {
        using var process = CliProcess.StartWith(KeepForEver, arguments);
        return await process.WaitForExitAsync();
    }

    /// <summary>Runs a command. Some write bytes past the console, so those need a process.</summary>
    private static Task<CliResult> RunAsync(string[] arguments) =>
        arguments is ["show", ..] && arguments.Contains("-o") ? StartAsync(arguments) : ConsoleRun.RunAsync(arguments);

    private static async Task CheckAsync(JsonObject expected, Func<string[], Task<CliResult>> run)
    {
        var differences = new List<string>();
        foreach (var (line, value) in expected)
        {
            var result = await run(line.Split(' '));
            var actual = (result.Exit, line) switch
            {
                (not (ExitCode.Ok or ExitCode.Open or ExitCode.LimitViolated), _) => JsonValue.Create(result.Error),
                _ when line.EndsWith("-o json", StringComparison.Ordinal) => JsonNode.Parse(result.Out),
                _ when value is JsonArray => new JsonArray([.. result.Out.Split('\n').Select(text => (JsonNode)text)]),
                _ => DigestColumns(result.Out),
            };
            differences.AddRange(FindDifferences(value, actual, line).Take(3));
            differences.AddRange(
                result.ErrorLines.Where(message => message.Contains(" damaged", StringComparison.Ordinal)));
        }

        Assert.True(expected.Count > 0 && differences.Count == 0, string.Join('\n', differences));
    }

    /// <summary>Lists the stored values that are missing or have changed. New fields and list items are allowed.
    /// </summary>
    private static IEnumerable<string> FindDifferences(JsonNode? expected, JsonNode? actual, string path) =>
        (expected, actual) switch
        {
            (JsonObject stored, JsonObject read) =>
                stored.SelectMany(field => FindDifferences(field.Value, read[field.Key], $"{path}: {field.Key}")),
            (JsonArray stored, JsonArray read) => FindMissing(stored, read, path),
            _ => JsonNode.DeepEquals(expected, actual)
                ? []
                : [$"{path}: {actual} instead of {(expected as JsonValue)}"],
        };

    private static IEnumerable<string> FindMissing(JsonArray stored, JsonArray read, string path) =>
        from item in stored
        where !IsCommand(item) && read.All(other => FindDifferences(item, other, path).Any())
        select $"{path}: lacks {item?.ToJsonString()}";

    /// <summary>Returns true for a line of a screen that has the path of its run.</summary>
    private static bool IsCommand(JsonNode? line) =>
        line is JsonValue && $"{line}".Contains("scenariogrid ", StringComparison.Ordinal);

    /// <summary>Returns the beginning of the SHA-256 of each column of a CSV file, by heading.</summary>
    private static JsonObject DigestColumns(string csv)
    {
        using var parser = new TextFieldParser(new StringReader(csv)) { Delimiters = [","], TrimWhiteSpace = false };
        var rows = new List<string[]>();
        while (parser.ReadFields() is { } row)
        {
            rows.Add(row);
        }

        var digests = new JsonObject();
        foreach (var (column, heading) in rows[0].Index())
        {
            var text = string.Join('\n', rows.Skip(1).Select(row => row[column]));
            digests.TryAdd(heading, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..8]);
        }

        return digests;
    }

    private JsonObject Unpack(string fixture)
    {
        Extract(fixture);
        return JsonNode.Parse(File.ReadAllText(_folder["expected.json"]))!.AsObject();
    }

    private void Extract(string fixture)
    {
        using var file = File.OpenRead(Repository.Path($"tests/fixtures/{fixture}.tar.gz"));
        using var archive = new GZipStream(file, CompressionMode.Decompress);
        TarFile.ExtractToDirectory(archive, _folder.Path, overwriteFiles: false);
    }
}
