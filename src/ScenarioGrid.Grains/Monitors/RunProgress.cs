using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The state of a run of a monitor.</summary>
internal abstract record RunProgress
{
    /// <summary>A run that was accepted at the given time and has not ended.</summary>
    public sealed record Running(DateTimeOffset SubmittedAt) : RunProgress;

    /// <summary>A run whose engine version no silo has any more. It must be repeated under a new id.</summary>
    public sealed record Orphaned : RunProgress;

    /// <summary>A run that has no valid result.</summary>
    /// <param name="Reason">The explanation.</param>
    /// <param name="Exists">False if the campaign was never accepted.</param>
    public sealed record Failed(string Reason, bool Exists = true) : RunProgress;

    /// <summary>A run with a verdict.</summary>
    /// <param name="Reason">The reason for the status that the audit recorded.</param>
    /// <param name="Summary">The explanation of the status, or the recommendation of a sweep.</param>
    /// <param name="Limits">The results of the limits. A sweep has none.</param>
    public sealed record Completed(StatusReason Reason, string Summary, LimitReading[] Limits) : RunProgress
    {
        public RunStatus Status => Reason.GetStatus();

        /// <summary>The warnings about the run and its inputs, most important first.</summary>
        public string[] Warnings { get; init; } = [];

        /// <summary>The new losses and depegs in the inputs, most important first.</summary>
        public string[] Headlines { get; init; } = [];

        /// <summary>The better verdict of the run that unconfirmed inputs withhold, or null.</summary>
        public StatusReason? Withheld { get; init; }
    }
}
