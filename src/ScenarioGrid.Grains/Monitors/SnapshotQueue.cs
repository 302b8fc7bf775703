using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Monitors;

/// <summary>The snapshots that a monitor has yet to judge, in the order in which they were stored.</summary>
/// <remarks>
/// <para>The registry keeps the snapshots, and the monitor stores only its position. A snapshot is therefore found even
/// if no silo ran when it arrived.</para>
/// <para>Each snapshot gets its own evaluation, with the other instances as they were at its time. Beyond
/// <see cref="MaxSimulations"/>, consecutive snapshots of different instances share one. If that is not enough, the
/// oldest are judged without a simulation.</para>
/// </remarks>
internal static class SnapshotQueue
{
    /// <summary>The most simulations that wait. It bounds the delay of the verdict on the newest data.</summary>
    public const int MaxSimulations = 8;

    /// <summary>Returns the inputs of the next evaluation. They are the newest if no older ones wait.</summary>
    public static async Task<QueueStep> FindNextAsync(MonitorRecord monitor, IMonitorInputs registry)
    {
        var position = monitor.GetPosition();
        var newest = monitor.Observed.Inputs;
        var changed = position.Inputs.Where(input => !input.IsFixed && !newest.Any(input.IsSameSnapshot))
            .DistinctBy(input => input.Instance).ToList();
        var histories = await Task.WhenAll(changed.Select(input => ListFromAsync(monitor, input, registry)));

        // The oldest version that is left replaces one that the registry has dropped.
        List<StoredInput> taken = [.. histories.SelectMany(history => history.Take(1))];
        var start = position.Inputs.Replace(taken.Select(snapshot => snapshot.Input));
        var waiting = histories.SelectMany(history => history.Skip(1)).OrderBy(snapshot => snapshot.StoredAt).ToList();
        var batches = waiting.Count <= MaxSimulations ? waiting.ConvertAll(Batch) : Merge(waiting);
        if (position.IsJudged && MonitorRules.HaveSameVersions(start, position.Inputs))
        {
            if (batches.Count == 0)
            {
                return new QueueStep(newest, Excess: 0);
            }

            taken = batches[0];
        }
        else
        {
            batches.Insert(0, taken);
        }

        var inputs = start.Replace(taken.Select(snapshot => snapshot.Input));
        if (MonitorRules.HaveSameVersions(inputs, newest))
        {
            return new QueueStep(newest, Excess: 0);
        }

        var time = taken.Max(snapshot => (DateTimeOffset?)snapshot.StoredAt) ?? DateTimeOffset.MaxValue;
        return new QueueStep(
            await registry.AddVenuesAsync(monitor, inputs, time), Math.Max(0, batches.Count - MaxSimulations));
    }

    /// <summary>Returns the position. A monitor that has stored none starts from its result or its reading.</summary>
    public static QueuePosition GetPosition(this MonitorRecord monitor)
    {
        var inputs = monitor.Result?.Inputs ?? monitor.Observed.Inputs;
        var evaluated = monitor.LastEvaluation?.Inputs ?? [];
        return monitor.Position ?? new QueuePosition(inputs, MonitorRules.HaveSameVersions(evaluated, inputs));
    }

    /// <summary>Returns the position of a monitor that has been given other inputs. Waiting snapshots stay.</summary>
    public static QueuePosition MoveTo(this QueuePosition position, MonitorInput[] newest)
    {
        var inputs = newest.Replace(position.Inputs);
        return new QueuePosition(inputs, position.IsJudged && !MonitorRules.HaveSameVersions(inputs, newest));
    }

    /// <summary>Names the versions that lie between a position and later inputs, such as "pool versions 3 to 5".
    /// </summary>
    public static IEnumerable<string> DescribeGaps(this QueuePosition position, MonitorInput[] later)
    {
        foreach (var input in later.Where(input => !input.IsFixed).DistinctBy(input => input.Instance))
        {
            var first = position.Inputs.FindFollowed(input.Instance)?.Version + (position.IsJudged ? 1 : 0);
            var last = input.Version - 1;
            if (first <= last)
            {
                yield return first == last
                    ? FormattableString.Invariant($"{input.Instance} version {last}")
                    : FormattableString.Invariant($"{input.Instance} versions {first} to {last}");
            }
        }
    }

    /// <summary>Returns the input that follows an instance, or null.</summary>
    public static MonitorInput? FindFollowed(this IEnumerable<MonitorInput> inputs, string instance) =>
        inputs.FirstOrDefault(input => !input.IsFixed && input.Instance == instance);

    /// <summary>Returns true if two inputs differ at most in the time at which their data was last confirmed.</summary>
    public static bool IsSameSnapshot(this MonitorInput first, MonitorInput second) =>
        (first.Instance, first.Version, first.IsFixed) == (second.Instance, second.Version, second.IsFixed);

    /// <summary>Replaces each followed input by the one of the same instance among others, if there is one.</summary>
    public static MonitorInput[] Replace(this MonitorInput[] inputs, IEnumerable<MonitorInput> others) =>
        Array.ConvertAll(inputs, input => input.IsFixed ? input : others.FindFollowed(input.Instance) ?? input);

    /// <summary>Lists the versions from an input up to the observed one. Their times never decrease.</summary>
    private static async Task<List<StoredInput>> ListFromAsync(
        MonitorRecord monitor, MonitorInput first, IMonitorInputs registry)
    {
        // A venue that its router has dropped is no longer observed.
        var last = monitor.Observed.Inputs.FindFollowed(first.Instance)?.Version ?? long.MaxValue;
        var stored = await registry.ListVersionsAsync(monitor, first.Instance, first.Version);
        List<StoredInput> versions = [];
        foreach (var version in stored.Where(version => version.Input.Version <= last))
        {
            // The clocks of two silos can differ.
            var isEarly = versions is [.., var previous] && version.StoredAt < previous.StoredAt;
            versions.Add(isEarly ? version with { StoredAt = versions[^1].StoredAt } : version);
        }

        return versions;
    }

    private static List<StoredInput> Batch(StoredInput snapshot) => [snapshot];

    /// <summary>Divides snapshots into the fewest consecutive batches in which no instance occurs twice.</summary>
    private static List<List<StoredInput>> Merge(List<StoredInput> snapshots)
    {
        List<List<StoredInput>> batches = [];
        HashSet<string> instances = [];
        foreach (var snapshot in snapshots)
        {
            if (batches.Count > 0 && instances.Add(snapshot.Input.Instance))
            {
                batches[^1].Add(snapshot);
            }
            else
            {
                batches.Add(Batch(snapshot));
                instances = [snapshot.Input.Instance];
            }
        }

        return batches;
    }
}

/// <summary>A version of an instance, with the time at which the registry stored it.</summary>
internal sealed record StoredInput(MonitorInput Input, DateTimeOffset StoredAt);

/// <summary>The next evaluation of a monitor.</summary>
/// <param name="Inputs">Its snapshots.</param>
/// <param name="Excess">The number of evaluations, including this one, for which the queue has no room.</param>
internal sealed record QueueStep(MonitorInput[] Inputs, int Excess);

/// <summary>The place of a monitor in the histories of its instances. No earlier snapshot waits.</summary>
/// <param name="Inputs">The snapshots.</param>
/// <param name="IsJudged">False if these snapshots still wait themselves.</param>
[GenerateSerializer]
[Alias("ScenarioGrid.MonitorQueuePosition")]
[Immutable]
internal sealed record QueuePosition([property: Id(0)] MonitorInput[] Inputs, [property: Id(1)] bool IsJudged);
