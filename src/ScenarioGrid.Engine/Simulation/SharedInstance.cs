using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Sharing;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>An instance of a <see cref="SharedBlock"/>, which is replayed, stepped, or stepped and recorded.</summary>
/// <remarks>
/// A replay continues while the instance reads the same bits as the recording or one of its branches. Otherwise the
/// instance forks: it catches up by stepping through the recorded inputs from the first tick, and is stepped from then
/// on. The component thus sees exactly the same calls as without sharing, and no state has to be restored.
/// </remarks>
/// <param name="stepper">The instance's actions.</param>
/// <param name="store">The store of recordings.</param>
/// <param name="rate">The recent share of blocks in which the instance repeated a computation.</param>
internal sealed class SharedInstance(InstanceStepper stepper, RecordingStore store, RepetitionRate rate)
{
    /// <summary>The estimated size of an object or array without its contents.</summary>
    private const int ObjectBytes = 64;

    private readonly int _framesPerTick = stepper.MeasureAction + (stepper.MeasuresReadOthers ? 1 : 0);
    private Recorder? _recorder;
    private ContentKey _rootKey;
    private Recording? _replayed;
    private Recording? _recording;
    private long _recordingBytes;
    private double[][] _initialOutputs = [];
    private int _forkTick;

    /// <summary>The key of the instance, or null if it must always be stepped.</summary>
    public required ContentKey? Key { get; init; }

    /// <summary>The lanes of other instances that this instance reads.</summary>
    public required Signal[] Reads { get; init; }

    /// <summary>The lanes of this instance that others read.</summary>
    public required Signal[] Writes { get; init; }

    /// <summary>The number of ticks in a block.</summary>
    public required int Ticks { get; init; }

    public Instance Instance => stepper.Instance;

    public bool IsReplayed => _replayed is not null;

    public bool IsRecorded => _recording is not null;

    public bool IsWorthRecording => Key is not null && (rate.IsWorthRecording || store.RecordsEverything);

    /// <summary>Starts a replay if there is a recording. Otherwise starts a recording if that is worthwhile.</summary>
    /// <param name="recorder">The access to the block's recordings, or null if it has none.</param>
    public void Start(Recorder? recorder)
    {
        _recorder = recorder;
        _replayed = null;
        _recording = null;
        _forkTick = -1;
        stepper.MeasureNeeded();
        if (recorder is null || Key is not { } key || !(rate.IsWorthReplaying || store.RecordsEverything))
        {
            return;
        }

        _rootKey = SharingKeys.AddInitialState(key, Instance);
        _replayed = recorder.Block.FindRoot(_rootKey);
        if (_replayed is null)
        {
            StartRecording(parent: null, firstFrame: 0);
        }
        else
        {
            _initialOutputs = Save(Writes);
        }
    }

    public void BeginTick(int tick)
    {
        if (_replayed is null)
        {
            stepper.ApplyShocks(tick);
        }
    }

    /// <summary>Replays or performs one action.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Advance(int action, int tick)
    {
        var frame = tick * _framesPerTick + action;
        if (_replayed is not null)
        {
            if (TryReplay(_replayed, frame) || TryReplayBranch(_replayed, frame))
            {
                return;
            }

            Fork(_replayed, frame, tick);
        }

        foreach (var signal in Reads)
        {
            signal.Load();
        }

        stepper.Perform(action, tick);
        foreach (var signal in Writes)
        {
            signal.MarkWritten();
        }

        if (_recording is not null)
        {
            Record(_recording.GetFrame(frame));
        }
    }

    /// <summary>Accumulates the measures, unless the instance is replayed.</summary>
    public void EndTick(int tick)
    {
        if (stepper.MeasuresReadOthers)
        {
            Advance(stepper.MeasureAction, tick);
        }
        else if (_replayed is null)
        {
            stepper.Perform(stepper.MeasureAction, tick);
        }
    }

    /// <summary>Returns the per-path values of a measure, or null if the instance was stepped.</summary>
    public double[]? FindReplayedValues(int measure) => _replayed?.Measures[Array.IndexOf(stepper.Measures, measure)];

    /// <summary>Publishes the recording after the last tick, and updates the rate of repetitions.</summary>
    /// <param name="blockKey">The key of the block.</param>
    public SharingCounts Complete(ContentKey blockKey)
    {
        if (_replayed is not null)
        {
            rate.Add(isRepetition: true);
            return new SharingCounts { Replayed = 1 };
        }

        var isPublished = TryPublish();
        if (Key is { } key)
        {
            UpdateRate(GetFingerprint(blockKey, key), isPublished);
        }

        return new SharingCounts { Stepped = 1, Recorded = isPublished ? 1 : 0, Forked = _forkTick > 0 ? 1 : 0 };
    }

    private static double[][] Save(Signal[] signals) => Array.ConvertAll(signals, signal => signal.Memory.ToArray());

    private static void Restore(Signal[] signals, double[][] saved)
    {
        for (var i = 0; i < signals.Length; i++)
        {
            saved[i].CopyTo(signals[i].Memory);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private bool TryReplay(Recording recording, int frame)
    {
        var snapshots = recording.GetFrame(frame);
        var reads = Reads;
        for (var i = 0; i < reads.Length; i++)
        {
            if (!reads[i].Matches(snapshots[i]))
            {
                return false;
            }
        }

        var writes = Writes;
        for (var i = 0; i < writes.Length; i++)
        {
            writes[i].Replay(snapshots[reads.Length + i]);
        }

        return true;
    }

    private bool TryReplayBranch(Recording recording, int frame)
    {
        foreach (var branch in recording.Branches)
        {
            if (branch.FirstFrame == frame && TryReplay(branch, frame))
            {
                _replayed = branch;
                return true;
            }
        }

        return false;
    }

    /// <summary>Ends the replay and brings the instance to the state that it has just before a frame.</summary>
    private void Fork(Recording replayed, int frame, int tick)
    {
        _replayed = null;
        _forkTick = tick;
        StartRecording(replayed, frame);

        // Readers have loaded later values into this instance's outputs, which are also part of its state. Catching up
        // in turn overwrites the outputs of the instances that it reads.
        Restore(Writes, _initialOutputs);
        var currentInputs = Save(Reads);
        CatchUp(replayed, frame, tick);
        Restore(Reads, currentInputs);
    }

    private void CatchUp(Recording replayed, int endFrame, int lastTick)
    {
        var loaded = new int[Reads.Length];
        Array.Fill(loaded, Signal.Unknown);
        for (var tick = 0; tick <= lastTick; tick++)
        {
            stepper.ApplyShocks(tick);
            stepper.DrawFactors(tick);
            var firstFrame = tick * _framesPerTick;
            for (var frame = firstFrame; frame < Math.Min(firstFrame + _framesPerTick, endFrame); frame++)
            {
                LoadInputs(replayed.FindHolder(frame).GetFrame(frame), loaded);
                stepper.Perform(frame - firstFrame, tick);
            }

            if (tick < lastTick && !stepper.MeasuresReadOthers)
            {
                stepper.Perform(stepper.MeasureAction, tick);
            }
        }
    }

    /// <summary>Copies the recorded inputs of a frame to the lanes, except those that are already there.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void LoadInputs(ReadOnlySpan<int> snapshots, int[] loaded)
    {
        for (var i = 0; i < loaded.Length; i++)
        {
            if (loaded[i] != snapshots[i])
            {
                loaded[i] = snapshots[i];
                Reads[i].Overwrite(snapshots[i]);
            }
        }
    }

    private void StartRecording(Recording? parent, int firstFrame)
    {
        var frameCount = Ticks * _framesPerTick;
        var frameLength = Reads.Length + Writes.Length;
        var frameBytes = (long)(frameCount - firstFrame) * frameLength * sizeof(int);
        var measureBytes = (long)stepper.Measures.Length * (ObjectBytes + Instance.Paths * sizeof(double));
        _recordingBytes = 4 * ObjectBytes + frameBytes + measureBytes;
        if (IsWorthRecording && frameBytes <= Array.MaxLength && _recorder!.TryReserve(_recordingBytes))
        {
            _recording = new Recording(parent, firstFrame, frameCount, frameLength);

            // The case that replays the recording may need any of the measures.
            stepper.MeasureAll();
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Record(Span<int> snapshots)
    {
        var recorder = _recorder!;
        var next = 0;
        foreach (var signal in Reads)
        {
            snapshots[next++] = signal.Capture(recorder);
        }

        foreach (var signal in Writes)
        {
            snapshots[next++] = signal.Capture(recorder);
        }

        if (snapshots.Contains(Signal.Unknown))
        {
            DiscardRecording();
        }
    }

    private bool TryPublish()
    {
        if (_recording is null)
        {
            return false;
        }

        if (stepper.ReadMeasures() is { } measures)
        {
            _recording.Measures = measures;
            if (_recorder!.Block.TryPublish(_rootKey, _recording))
            {
                return true;
            }
        }

        DiscardRecording();
        return false;
    }

    private void DiscardRecording()
    {
        _recording = null;
        _recorder!.Release(_recordingBytes);
    }

    /// <summary>Returns a hash of the final state and inputs, which is equal if a computation is repeated.</summary>
    private ulong GetFingerprint(ContentKey blockKey, ContentKey key)
    {
        Array.ForEach(Reads, signal => signal.Load());
        var fingerprint = RepetitionHistory.Mix(blockKey.Fingerprint, key.Fingerprint);
        foreach (var lane in Instance.AllLanes)
        {
            fingerprint = RepetitionHistory.Mix(fingerprint, lane.Span);
        }

        return fingerprint;
    }

    private void UpdateRate(ulong fingerprint, bool isPublished)
    {
        // Different inputs can lead to the same final state. That shows when the replay of such a recording fails.
        var history = store.History;
        var recordedMark = RepetitionHistory.Mix(fingerprint, (ulong)(_recorder?.Block.Id ?? 0));
        var isFalseMatch = _forkTick >= 0 && history.Contains(recordedMark);
        rate.Add(history.Contains(fingerprint) && !isFalseMatch);
        history.Add(fingerprint);
        if (isPublished)
        {
            history.Add(recordedMark);
        }
    }
}
