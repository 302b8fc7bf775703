using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Registered instances for the pages to read. Their snapshots fill more than one page.</summary>
internal sealed class FakeRegistry(DateTimeOffset now) : IRegistryService
{
    private const string Markup = FakeMonitors.Markup;
    private const string Router = "optimal-router";

    public int Versions { get; set; } = 120;

    public bool HasRouter { get; set; }

    public Task<InstanceStatus[]> ListInstancesAsync(Caller caller)
    {
        var schedule = new RefreshSchedule("mainnet", "aave-v3", "0x" + new string('a', 40), 3600);
        var refresh = new RefreshStatus(schedule, false, now.AddMinutes(-5), now.AddMinutes(-5), null, 0);
        var failure = refresh with { Error = "the endpoint did not respond" + Markup, Failures = 3 };
        var latest = CreateSummary(Versions);
        InstanceStatus router = new("router", "local", InstanceCategory.Venue, Router, latest, Versions, 1, null, [])
        {
            Venues = ["weth-usdc"],
        };
        return Task.FromResult<InstanceStatus[]>(
        [
            new("aave", "local", InstanceCategory.Protocol, "cdp-lending", latest, Versions, 1, refresh, ["lender"]),
            new("safe", "local", InstanceCategory.Bridge, "multisig", null, 0, 0, failure, []),
            new("wormhole", "local", InstanceCategory.Bridge, "multisig", latest, Versions, 1, null, []),
            new("weth-usdc", "local", InstanceCategory.Venue, "constant-product", latest, Versions, 1, null, []),
            .. HasRouter ? [router] : Array.Empty<InstanceStatus>(),
        ]);
    }

    public async Task<InstanceStatus> GetInstanceAsync(string instance, Caller caller) =>
        (await ListInstancesAsync(caller)).FirstOrDefault(status => status.Id == instance)
        ?? throw new GridException(GridErrorCode.UnknownInstance, $"there is no instance '{instance}'");

    public Task<SnapshotSummary[]> ListSnapshotsAsync(string instance, int? before, Caller caller) => Task.FromResult(
        Enumerable.Range(1, (before ?? Versions + 1) - 1).Reverse().Take(100).Select(CreateSummary).ToArray());

    public Task<Snapshot> GetSnapshotAsync(string instance, SnapshotSelector selector, Caller caller)
    {
        var summary = CreateSummary(selector.Version ?? Versions);
        var content = new SnapshotContent(
            "kind: cdp-lending # " + Markup, now, Description: Markup, Warnings: ["An asset has no price." + Markup]);
        return Task.FromResult(new Snapshot(instance, summary, content));
    }

    public Task<RouterSplit> GetSplitAsync(string instance, double? sale, Caller caller) => Task.FromResult(
        new RouterSplit([new("weth-usdc", null, true, null)], [new(sale ?? 1e6, [500], 5)]));

    public Task<InstanceAnswers> GetAnswersAsync(string instance, int? version, Caller caller)
    {
        InstanceFigure[] figures = [new("debt", "debt", 1.2e9, "1.2B USD"), CreateFigure(version ?? Versions)];
        var answers = new InstanceAnswers(version ?? Versions, figures, ["Interest is left out." + Markup]);
        if (instance == "local:wormhole")
        {
            return Task.FromResult(answers with { Routes = [new("upgrade", Markup, 3e8, null) { Note = Markup }] });
        }

        DebtByHealth[] health = [new(0, 1, 3, 2e4), new(1, 1.05, 41, 6.1e7), new(1.05, null, 18_250, 1.139e9)];
        DebtAfterMove[] moves = [new("all", -0.1, 8.8e7, 0), new("all", -0.3, 4e8, 1.25e7), new("ETH", 0.3, 2e6, 0)];
        return Task.FromResult(instance == "local:aave"
            ? answers with { Exposure = new ProtocolExposure(true, health, moves) }
            : answers with { Depth = new VenueDepth([new(1e5, 0.002, 0.004), new(1e7, 0.174, 0.094)]) });
    }

    public Task<SystemExposure> GetExposureAsync(string subject, Caller caller) =>
        throw new NotSupportedException();

    public Task<SnapshotDiff> DiffSnapshotsAsync(string instance, int? from, int? to, Caller caller)
    {
        var first = CreateFigure(from!.Value);
        var second = CreateFigure(to!.Value);
        ParameterChange[] parameters =
        [
            new("positions", "table:" + new string('a', 64), "table:" + new string('b', 64)), new("ltv", null, Markup),
        ];
        return Task.FromResult(new SnapshotDiff(
            CreateSummary(from.Value), CreateSummary(to.Value), parameters,
            [new(first.Name, first.Label, first, second)], [$"{first.Label} rose from {first.Text} to {second.Text}"]));
    }

    public Task<int> WriteInstanceTableAsync(string instance, TableChunk chunk, Caller caller) =>
        throw new NotSupportedException();

    public Task<TableChunk> ReadInstanceTableAsync(string instance, string hash, int offset, Caller caller) =>
        throw new NotSupportedException();

    public Task<PushResponse> PushSnapshotAsync(
        string instance, SnapshotContent content, Caller caller, CancellationToken stop = default) =>
        throw new NotSupportedException();

    public Task<InstanceStatus> SetRefreshAsync(string instance, RefreshSchedule? schedule, Caller caller) =>
        throw new NotSupportedException();

    public Task<InstanceStatus> RefreshInstanceAsync(string instance, Caller caller) =>
        throw new NotSupportedException();

    public Task RemoveInstanceAsync(string instance, Caller caller) => throw new NotSupportedException();

    private static InstanceFigure CreateFigure(int version) =>
        new("debtBelowHealth105", "debt with health below 1.05", version * 1e6, $"{version}M USD");

    private SnapshotSummary CreateSummary(int version)
    {
        if (version < 1 || version > Versions)
        {
            throw new GridException(GridErrorCode.UnknownSnapshot, $"there is no version {version}");
        }

        var time = now.AddHours(version - Versions - 1);
        var block = new SnapshotBlock(1, 21_000_000 + 300 * version, "0x");
        return new SnapshotSummary(version, new string('c', 64), time, block, time, block, time, 1);
    }
}
