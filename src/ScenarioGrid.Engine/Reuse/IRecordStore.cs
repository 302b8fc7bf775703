namespace ScenarioGrid.Engine.Reuse;

/// <summary>A place in which a <see cref="SimulationStore"/> keeps its records. It may lose any, and never throws.
/// </summary>
public interface IRecordStore
{
    /// <summary>The approximate size of the largest record to add. The paths of a larger one are divided.</summary>
    int MaxRecordBytes { get; }

    /// <summary>Returns the records of a simulation. They may be damaged or gone.</summary>
    IEnumerable<ListedRecord> List(SimulationKey key);

    /// <summary>Adds a record, if there is room for it. Its words must not be changed afterwards.</summary>
    void Add(SimulationKey key, ulong[] words);
}

/// <summary>A record that has not been read yet.</summary>
/// <param name="Header">Its header.</param>
/// <param name="Read">Returns its words without checking them, or null if they cannot be read.</param>
public sealed record ListedRecord(RecordHeader Header, Func<ulong[]?> Read);
