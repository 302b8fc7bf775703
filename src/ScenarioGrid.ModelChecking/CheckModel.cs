using System.Numerics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.ModelChecking;

/// <summary>
/// A successor state, packed into two 64-bit words, and the index of the action instance that leads to it.
/// </summary>
public readonly record struct Successor(ulong Low, ulong High, int Action);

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

/// <summary>
/// A leads-to property, which requires that a state satisfying the premise is eventually followed by one satisfying the
/// consequence.
/// </summary>
/// <param name="Name">Its name in the model.</param>
/// <param name="Text">The formula.</param>
/// <param name="Premise">Evaluates the premise.</param>
/// <param name="Consequence">Evaluates the consequence.</param>
public sealed record LeadsTo(
    string Name, string Text, Func<ulong, ulong, bool> Premise, Func<ulong, ulong, bool> Consequence);

/// <summary>A compiled finite-state model, with its state layout, transition relation and properties.</summary>
public sealed class CheckModel
{
    /// <summary>Name of the model.</summary>
    public required string Name { get; init; }

    /// <summary>Description of the model.</summary>
    public string Description { get; init; } = "";

    /// <summary>The constants and their values.</summary>
    public required IReadOnlyDictionary<string, BigInteger> Constants { get; init; }

    /// <summary>The bit positions of the variables in a state.</summary>
    public required StateLayout Layout { get; init; }

    /// <summary>
    /// Names of the action instances. An instance is an action with values for its parameters, such as "off(2)".
    /// </summary>
    public required IReadOnlyList<string> Actions { get; init; }

    /// <summary>The actions as the file declares them.</summary>
    public required IReadOnlyList<DeclaredAction> DeclaredActions { get; init; }

    /// <summary>For each of <see cref="Actions"/>, its position in <see cref="DeclaredActions"/>.</summary>
    public required IReadOnlyList<int> DeclarationOfAction { get; init; }

    /// <summary>Adds the successors of a state. Throws if an evaluation is undefined.</summary>
    public required Action<ulong, ulong, Successors> AddSuccessors { get; init; }

    /// <summary>The invariants, followed by the goals.</summary>
    public required IReadOnlyList<StateRule> Rules { get; init; }

    /// <summary>The leads-to properties.</summary>
    public IReadOnlyList<LeadsTo> LeadsToProperties { get; init; } = [];

    /// <summary>
    /// Weakly fair groups of actions, as positions in <see cref="DeclaredActions"/>. If such a group stays enabled, one
    /// of its actions is eventually taken.
    /// </summary>
    public IReadOnlyList<IReadOnlySet<int>> FairGroups { get; init; } = [];

    /// <summary>True if a state without successors fails the check.</summary>
    public bool ChecksDeadlock { get; init; }

    /// <summary>The <c>replay</c> section, which maps actions to shocks and attacks in a campaign, or null.</summary>
    public SpecMap? Replay { get; init; }

    /// <summary>Verified groups of arrays whose elements can be permuted together.</summary>
    internal StateField[][] Symmetry { get; init; } = [];

    /// <summary>The numbering of the events that a search of this model records.</summary>
    internal SearchEvents Events => field ??= new SearchEvents(Rules, DeclaredActions.Count);

    /// <summary>Returns the representative of all states that differ only by a symmetry.</summary>
    public (ulong Low, ulong High) Canonicalise(ulong low, ulong high)
    {
        if (Symmetry.Length == 0)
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
            AddSuccessors(low, high, successors);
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
                keys[i] = (keys[i] << array.Bits) | ((words[array.Word] >> array.GetShift(i + 1)) & array.Mask);
            }
        }

        keys.Sort();
        for (var i = 0; i < keys.Length; i++)
        {
            for (var column = arrays.Length - 1; column >= 0; column--)
            {
                var array = arrays[column];
                var bits = (ulong)keys[i] & array.Mask;
                words[array.Word] = CheckedOperations.Store(words[array.Word], array.GetShift(i + 1), array.Mask, bits);
                keys[i] >>= array.Bits;
            }
        }
    }
}
