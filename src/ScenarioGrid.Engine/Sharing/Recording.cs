namespace ScenarioGrid.Engine.Sharing;

/// <summary>The values that one instance read and wrote during one block of paths, and its measures.</summary>
/// <remarks>
/// A recording is a sequence of frames, one for each action of the instance. A frame lists the snapshots of the lanes
/// that the action read, followed by those that it wrote. The recordings of equal instances form a prefix tree: a
/// branch starts at the first frame in which it read other values than its parent. A recording does not change after
/// it has been published, except that it gains branches.
/// </remarks>
/// <param name="parent">The recording that holds the earlier frames, or null if this is a root.</param>
/// <param name="firstFrame">The first frame that this recording holds.</param>
/// <param name="frameCount">The number of frames in the whole block.</param>
/// <param name="frameLength">The number of snapshots in a frame.</param>
internal sealed class Recording(Recording? parent, int firstFrame, int frameCount, int frameLength)
{
    private readonly int[] _snapshots = GC.AllocateUninitializedArray<int>((frameCount - firstFrame) * frameLength);
    private volatile Recording[] _branches = [];

    public Recording? Parent => parent;

    public int FirstFrame => firstFrame;

    /// <summary>The per-path values of each measure of the instance.</summary>
    public double[][] Measures { get; set; } = [];

    /// <summary>The published recordings that continue a prefix of this one.</summary>
    public ReadOnlySpan<Recording> Branches => _branches;

    /// <summary>Returns a frame, which must not be before <see cref="FirstFrame"/>.</summary>
    public Span<int> GetFrame(int frame) => _snapshots.AsSpan((frame - firstFrame) * frameLength, frameLength);

    /// <summary>Returns this recording or the ancestor that holds a frame.</summary>
    public Recording FindHolder(int frame)
    {
        var holder = this;
        while (holder.FirstFrame > frame)
        {
            holder = holder.Parent!;
        }

        return holder;
    }

    /// <summary>Adds a branch. Only one thread at a time may call this method.</summary>
    public void AddBranch(Recording branch) => _branches = [.. _branches, branch];
}
