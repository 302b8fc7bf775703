using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>Monitors for the pages to read. The monitor "lender" has a history with every kind of period.</summary>
internal sealed class FakeMonitors : IMonitorService
{
    /// <summary>A text that adds an image to a page unless it is encoded.</summary>
    public const string Markup = "\"><img src=x>";

    public FakeMonitors(DateTimeOffset now)
    {
        var start = now.AddHours(-48);
        for (var hour = 0; hour < 48; hour++)
        {
            if (GetState(hour) is { } state)
            {
                History.Add(CreateEntry(hour, start.AddHours(hour), state));
            }
        }

        var latest = History[^1];
        var sweep = new MonitorEntry(
            latest.Number + 1, now.AddMinutes(-40), MonitorEntryKind.Sweep, MonitorState.Fail, MonitorState.Fail,
            "Lower the liquidation threshold from 83 % to 78 %.") { Run = "sweep-01", Inputs = latest.Inputs };
        History.Add(sweep);
        var lender = new MonitorStatus("lender", "local", MonitorState.Fail, latest.Reason, now.AddHours(-6))
        {
            Campaign = "threshold" + Markup, MaxDataAge = TimeSpan.FromHours(2), Webhooks = ["risk-team"],
            Inputs = latest.Inputs, DataTime = latest.Time, LastEvaluation = latest, LastSweep = sweep,
            UndeliveredAlerts = 1,
        };
        var passing = lender with { LastEvaluation = History[0], LastSweep = null, UndeliveredAlerts = 0 };
        Statuses =
        [
            passing with { Name = "bridge", State = MonitorState.Pass, Reason = "All 3 limits are met." },
            new("governor", "local", MonitorState.Pending, "The first evaluation has not ended.", now)
            {
                MaxDataAge = MonitorDefinition.DefaultMaxDataAge,
            },
            lender,
            passing with { Name = "pool", State = MonitorState.Stale, Reason = "The refresh has failed: " + Markup },
        ];
    }

    public List<MonitorStatus> Statuses { get; }

    /// <summary>The history of the monitor "lender", oldest entry first.</summary>
    public List<MonitorEntry> History { get; } = [];

    public bool IsDown { get; set; }

    public static LimitReading CreateReading(string measure, double value, double limit, string comparison = "<")
    {
        var low = 0.85 * value;
        var high = 1.15 * value;
        var clearVerdict = (high < limit) == (comparison == "<") ? Verdict.Pass : Verdict.Fail;
        var verdict = low <= limit && limit <= high ? Verdict.Undecided : clearVerdict;
        return new LimitReading($"{measure} {comparison} {limit}", measure, comparison, limit, "USD", verdict)
        {
            Value = value, Low = low, High = high, ValueText = $"{value / 1e6:0.##}M USD",
            LimitText = $"{limit / 1e6}M USD",
        };
    }

    public Task<MonitorStatus[]> ListAsync(Caller caller) => Task.FromResult(Statuses.ToArray());

    public Task<MonitorStatus> GetStatusAsync(string monitor, Caller caller) => IsDown
        ? throw new GridException(GridErrorCode.StoreDown, "the store is unavailable")
        : Task.FromResult(Statuses.Find(status => status.Name == monitor)
            ?? throw new GridException(GridErrorCode.UnknownMonitor, $"there is no monitor '{monitor}'"));

    public Task<MonitorHistoryPage> GetHistoryAsync(string monitor, long? before, int count, Caller caller)
    {
        var entries = History.Where(entry => monitor == "lender" && entry.Number < (before ?? long.MaxValue))
            .Reverse().Take(count).ToArray();
        var next = entries is [.., { Number: > 1 } oldest] ? oldest.Number : (long?)null;
        return Task.FromResult(new MonitorHistoryPage(entries, next));
    }

    public Task<MonitorStatus> AddAsync(
        MonitorDefinition definition, Caller caller, CancellationToken stop = default) =>
        throw new NotSupportedException();

    public Task<MonitorStatus> PauseAsync(string monitor, Caller caller) => throw new NotSupportedException();

    public Task<MonitorStatus> ResumeAsync(string monitor, Caller caller) => GetStatusAsync(monitor, caller);

    public Task<MonitorStatus> ConfirmAsync(string monitor, long evaluation, Caller caller) =>
        GetStatusAsync(monitor, caller);

    public Task RemoveAsync(string monitor, Caller caller) => throw new NotSupportedException();

    private static MonitorState? GetState(int hour) => hour switch
    {
        12 or 18 => MonitorState.Stale,
        > 12 and < 21 => null,
        30 => MonitorState.Error,
        >= 42 => MonitorState.Fail,
        >= 38 => MonitorState.Open,
        _ => MonitorState.Pass,
    };

    private static LimitReading[] CreateReadings(int hour, MonitorState state)
    {
        var badDebt = state switch
        {
            MonitorState.Fail => 4.6e6,
            MonitorState.Open => 2.4e6,
            _ => 1.2e6,
        };
        var probability = Math.Pow(10, -7 + hour / 14.0);
        return
        [
            CreateReading("aave.reserves.mean", 9e6 - 5e4 * hour, 4e6, ">"),
            CreateReading("aave.badDebt.p99", badDebt + 2e5 * Math.Sin(hour), 2.5e6) with
            {
                Label = "bad debt, VaR 99", Case = state == MonitorState.Fail ? "thin market" + Markup : null,
            },
            CreateReading("aave.insolvent.mean", probability, 0.001) with
            {
                Label = "probability of insolvency" + Markup, Unit = "fraction", Low = null,
                ValueText = $"{100 * probability:G2} %", LimitText = "0.1 %",
            },
        ];
    }

    private MonitorEntry CreateEntry(int hour, DateTimeOffset time, MonitorState state)
    {
        var previous = History.Count == 0 ? MonitorState.Pending : History[^1].State;
        var kind = hour is 12 or 30 ? MonitorEntryKind.StateChange : MonitorEntryKind.Evaluation;
        var reason = state switch
        {
            MonitorState.Fail => "Bad debt, VaR 99, exceeds its limit of 2.5M USD.",
            MonitorState.Open => "The interval of bad debt, VaR 99, contains its limit.",
            MonitorState.Pass => "All 3 limits are met.",
            _ => "The refresh of aave has failed: " + Markup,
        };
        var alert = state == MonitorState.Fail
            ? new AlertDelivery("risk-team", "id", AlertDeliveryState.Pending) { Attempts = 7, Error = "503" + Markup }
            : new AlertDelivery("risk-team", "id", AlertDeliveryState.Delivered) { Attempts = 1, DeliveredAt = time };
        return new MonitorEntry(History.Count + 1, time, kind, state, previous, reason)
        {
            Run = $"evaluation-{hour}",
            Inputs = [new MonitorInput("aave", hour + 1, 21_000_000 + 300 * hour, time, IsFixed: false)],
            Limits = kind == MonitorEntryKind.Evaluation ? CreateReadings(hour, state) : [],
            Changes = state == MonitorState.Fail ? ["aave: debt with health below 1.05 rose from 4M to 61M USD"] : [],
            Alerts = state == previous ? [] : [alert],
        };
    }
}
