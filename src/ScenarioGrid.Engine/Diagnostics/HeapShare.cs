namespace ScenarioGrid.Engine.Diagnostics;

/// <summary>The part of the heap that one kind of work or one cache of a silo may use.</summary>
/// <remarks>
/// Together they must not exceed the heap. Only <see cref="Workers"/> and <see cref="Loading"/> limit the size of a
/// campaign. A shortage of another share costs only time. The program itself has no share, because the two large ones
/// are full only while the largest campaigns are both computed and loaded.
/// </remarks>
public sealed class HeapShare
{
    private HeapShare(double fraction) => Fraction = fraction;

    /// <summary>The limit of the heap. In a container, it is by default three quarters of the memory limit.</summary>
    public static long HeapBytes => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>The lanes and the per-path values of the running tasks.</summary>
    public static HeapShare Workers { get; } = new(1.0 / 2);

    /// <summary>The state of the campaigns that are being loaded.</summary>
    /// <remarks>It equals the budget of one of two workers, so a campaign that they can compute also loads.</remarks>
    public static HeapShare Loading { get; } = new(1.0 / 4);

    /// <summary>The results that the decisions after a sweep keep.</summary>
    public static HeapShare Decisions { get; } = new(1.0 / 16);

    /// <summary>The results that are evaluated for a decision while its sweep is still running.</summary>
    public static HeapShare EarlyAudits { get; } = new(1.0 / 32);

    /// <summary>The simulated values that later simulations can reuse.</summary>
    public static HeapShare Values { get; } = new(1.0 / 16);

    /// <summary>The shortlists and tables of the runs that the pages have opened.</summary>
    /// <remarks>In a container of 1 GiB, it holds the shortlist of a million cells with two objectives.</remarks>
    public static HeapShare OpenRuns { get; } = new(5.0 / 64);

    /// <summary>The rendered reports.</summary>
    public static HeapShare Reports { get; } = new(1.0 / 64);

    /// <summary>The share as a fraction of the heap.</summary>
    public double Fraction { get; }

    /// <summary>The share in bytes.</summary>
    public long Bytes => (long)(Fraction * HeapBytes);
}
