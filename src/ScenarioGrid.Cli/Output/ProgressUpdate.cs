using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Cli.Output;

/// <summary>A kind of long work. JSON progress contains its name in lower case.</summary>
internal enum ProgressPhase
{
    Simulate,
    Decide,
    Search,
    Backtest,
    Verify,
    Explore,
    Import,
    Fetch,
    Wait,
    Analyse,
}

/// <summary>A row below the progress, such as the load of one silo.</summary>
/// <param name="Text">The description for a person.</param>
/// <param name="Fraction">The filled share of its bar, or null if it is unknown.</param>
internal sealed record ProgressRow(string Text, double? Fraction);

/// <summary>The state of long work.</summary>
/// <param name="Phase">The kind of work.</param>
/// <param name="Text">The description for a person.</param>
/// <param name="Done">The number of finished items, or null if the work is not counted.</param>
/// <param name="Total">The number of all items, or null if it is unknown.</param>
internal sealed record ProgressUpdate(ProgressPhase Phase, string Text, long? Done = null, long? Total = null)
{
    /// <summary>The completed fraction, or null if it is unknown.</summary>
    public double? Fraction { get; init; } = Total == 0 ? 1 : (double?)Done / Total;

    /// <summary>The step within the phase, or null. A new step is always reported.</summary>
    public string? Step { get; init; }

    /// <summary>The work that remains of the checks, or null.</summary>
    public Outlook? Outlook { get; init; }

    /// <summary>The rows below the progress.</summary>
    public IReadOnlyList<ProgressRow> Rows { get; init; } = [];

    /// <summary>Whether redirected output contains the update even without <c>--progress</c>.</summary>
    public bool IsLoggedByDefault { get; init; }

    /// <summary>Creates the progress of a step after the sweep.</summary>
    /// <param name="step">The name of the step.</param>
    /// <param name="pathTicks">The path-ticks of the whole run so far, or 0 if they are not counted.</param>
    /// <param name="outlook">The work that remains, or null if it is unknown.</param>
    public static ProgressUpdate ForStep(string step, long pathTicks = 0, Outlook? outlook = null)
    {
        var activity = step == WorkMeter.Report ? "preparing the report" : $"checking: {step}";
        var work = pathTicks > 0 ? $"  {Terminal.FormatCount(pathTicks)} simulated steps so far" : "";
        return new ProgressUpdate(ProgressPhase.Decide, activity + (outlook is null ? work : Describe(outlook)))
        {
            Step = step, Outlook = outlook, IsLoggedByDefault = true,
        };
    }

    /// <summary>Returns the time and the steps that remain, as a part of a line.</summary>
    public static string Describe(Outlook outlook)
    {
        var time = outlook.SecondsLeft is { } seconds ? $"  about {Terminal.FormatDuration(seconds)} left" : "";
        return outlook.DescribeLaterSteps() is { Length: > 0 } later ? $"{time}  then: {later}" : time;
    }

    /// <summary>Returns the completed share of a sweep. It reaches 1 only when every cell is done.</summary>
    /// <param name="estimate">The finished cells plus the estimated shares of those in progress.</param>
    /// <param name="done">The finished cells.</param>
    /// <param name="cells">All cells.</param>
    public static double GetShare(double estimate, long done, long cells) =>
        done == cells ? 1 : Math.Min(estimate / cells, 0.99);
}
