using System.Numerics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.ModelChecking;

/// <summary>Gives the successors of a state: every enabled action, and where it leads.</summary>
public sealed class Successors
{
    private ulong[] _states = new ulong[256];
    private int[] _actions = new int[128];

    /// <summary>How many there are.</summary>
    public int Count { get; private set; }

    /// <summary>The action instance that was being evaluated when an evaluation error occurred.</summary>
    public int CurrentAction { get; set; }

    /// <summary>A successor, and the action that leads to it.</summary>
    public (ulong Low, ulong High, int Action) this[int i] => (_states[2 * i], _states[2 * i + 1], _actions[i]);

    /// <summary>Forgets them.</summary>
    public void Clear() => Count = 0;

    /// <summary>Takes a successor.</summary>
    public void Add(ulong low, ulong high, int action)
    {
        if (Count == _actions.Length)
        {
            Array.Resize(ref _actions, 2 * Count);
            Array.Resize(ref _states, 4 * Count);
        }

        (_states[2 * Count], _states[2 * Count + 1], _actions[Count]) = (low, high, action);
        Count++;
    }
}

/// <summary>An invariant or a goal.</summary>
/// <param name="Name">Its name in the model.</param>
/// <param name="Text">The formula.</param>
/// <param name="IsGoal">True for a goal, false for an invariant.</param>
/// <param name="IsTrue">Evaluates the formula on the two words of a state.</param>
/// <param name="Premises">Conditions that must each be true in some state for the invariant to be tested.</param>
public sealed record StateRule(
    string Name, string Text, bool IsGoal, Func<ulong, ulong, bool> IsTrue, IReadOnlyList<Premise> Premises);

/// <summary>The left side of an implication in an invariant.</summary>
/// <param name="Text">The formula.</param>
/// <param name="IsTrue">Evaluates the formula on a state in which the invariant is true.</param>
public sealed record Premise(string Text, Func<ulong, ulong, bool> IsTrue);

/// <summary>An action as the file declares it, before its parameters are expanded.</summary>
/// <param name="Name">Its name in the model.</param>
/// <param name="IsDeclaredNeverEnabled">True if <c>never-enabled</c> applies to it with these constants.</param>
public sealed record DeclaredAction(string Name, bool IsDeclaredNeverEnabled);

/// <summary>Where one thing is true, another must follow.</summary>
/// <param name="Name">Its name in the model.</param>
/// <param name="Text">As written.</param>
/// <param name="From">What begins it.</param>
/// <param name="To">What must follow.</param>
public sealed record LeadsTo(string Name, string Text, Func<ulong, ulong, bool> From, Func<ulong, ulong, bool> To);

/// <summary>A finite model, compiled: states, and what every action makes of them.</summary>
public sealed class CheckModel
{
    /// <summary>Name of the model.</summary>
    public required string Name { get; init; }

    /// <summary>What a reader should learn from it.</summary>
    public string About { get; init; } = "";

    /// <summary>Its constants with their values.</summary>
    public required IReadOnlyDictionary<string, BigInteger> Constants { get; init; }

    /// <summary>Where the variables stand in a state.</summary>
    public required StateLayout Layout { get; init; }

    /// <summary>Actions with their parameters: "off(2)".</summary>
    public required IReadOnlyList<string> Actions { get; init; }

    /// <summary>The actions as the file declares them.</summary>
    public required IReadOnlyList<DeclaredAction> DeclaredActions { get; init; }

    /// <summary>For each of <see cref="Actions"/>, its position in <see cref="DeclaredActions"/>.</summary>
    public required IReadOnlyList<int> DeclarationOfAction { get; init; }

    /// <summary>Adds the successors of a state. Throws if an evaluation is undefined.</summary>
    public required Action<ulong, ulong, Successors> Next { get; init; }

    /// <summary>What must hold, then what is looked for.</summary>
    public required IReadOnlyList<StateRule> Rules { get; init; }

    /// <summary>What must follow.</summary>
    public IReadOnlyList<LeadsTo> Follows { get; init; } = [];

    /// <summary>Weakly fair groups of actions, as positions in <see cref="DeclaredActions"/>.</summary>
    public IReadOnlyList<IReadOnlySet<int>> Fair { get; init; } = [];

    /// <summary>True where a state without a successor is a fault.</summary>
    public bool IsDeadlockAFault { get; init; }

    /// <summary>What each action is in a campaign, for replays; null without one.</summary>
    public SpecMap? Replay { get; init; }

    /// <summary>True if a search visits only one of the states that differ by a symmetry.</summary>
    public bool HasSymmetry => Symmetry.Length > 0;

    /// <summary>Verified groups of arrays whose elements can be permuted together.</summary>
    internal StateField[][] Symmetry { get; init; } = [];

    /// <summary>The numbering of the events that a search of this model records.</summary>
    internal SearchEvents Events => field ??= new SearchEvents(Rules, DeclaredActions.Count);

    /// <summary>Returns the representative of all states that differ only by a symmetry.</summary>
    public (ulong Low, ulong High) Canonical(ulong low, ulong high)
    {
        if (!HasSymmetry)
        {
            return (low, high);
        }

        Span<ulong> words = [low, high];
        foreach (var group in Symmetry)
        {
            Sort(words, group);
        }

        return (words[0], words[1]);
    }

    /// <summary>Replaces the content of a list with the successors of a state.</summary>
    /// <returns>Null, or the error if an action is undefined in the state. The list is then empty.</returns>
    internal EvaluationException? FindSuccessors(ulong low, ulong high, Successors successors)
    {
        successors.Clear();
        try
        {
            Next(low, high, successors);
            return null;
        }
        catch (EvaluationException e)
        {
            successors.Clear();
            return e;
        }
    }

    /// <summary>Sorts the elements of a group of arrays lexicographically, by the first array first.</summary>
    private static void Sort(Span<ulong> words, StateField[] arrays)
    {
        Span<UInt128> keys = stackalloc UInt128[arrays[0].Variable.Count];
        for (var i = 0; i < keys.Length; i++)
        {
            foreach (var array in arrays)
            {
                keys[i] = (keys[i] << array.Bits) | ((words[array.Word] >> array.ShiftOf(i + 1)) & array.Mask);
            }
        }

        keys.Sort();
        for (var i = 0; i < keys.Length; i++)
        {
            for (var column = arrays.Length - 1; column >= 0; column--)
            {
                var array = arrays[column];
                var bits = (ulong)keys[i] & array.Mask;
                words[array.Word] = CheckedOperations.Store(words[array.Word], array.ShiftOf(i + 1), array.Mask, bits);
                keys[i] >>= array.Bits;
            }
        }
    }
}
