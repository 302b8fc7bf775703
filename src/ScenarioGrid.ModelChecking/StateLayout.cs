using System.Globalization;
using System.Numerics;

namespace ScenarioGrid.ModelChecking;

/// <summary>A variable of a model. Its values are integers in a range, named values or Booleans.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Count">Elements of an array; 0 for a single value.</param>
/// <param name="Low">Lowest value.</param>
/// <param name="High">Highest value.</param>
/// <param name="Initial">The initial value, which applies to every element of an array.</param>
/// <param name="ValueNames">The names of the values, or null for integers and Booleans.</param>
public sealed record ModelVariable(
    string Name, int Count, long Low, long High, long Initial, IReadOnlyList<string>? ValueNames = null)
{
    /// <summary>True for a Boolean variable.</summary>
    public bool IsBoolean { get; init; }

    /// <summary>Formats a value as it is written in a model file.</summary>
    public string Format(long value)
    {
        if (IsBoolean)
        {
            return value != 0 ? "true" : "false";
        }

        return ValueNames is not null ? ValueNames[(int)value] : value.ToString(CultureInfo.InvariantCulture);
    }
}

/// <summary>The bits that a variable occupies in a state.</summary>
/// <param name="Variable">The variable.</param>
/// <param name="Word">0 for the low word, 1 for the high word.</param>
/// <param name="Shift">Position of the first element in the word.</param>
/// <param name="Bits">Width of one element, from 0 to 64.</param>
internal sealed record StateField(ModelVariable Variable, int Word, int Shift, int Bits)
{
    /// <summary>The lowest <see cref="Bits"/> bits.</summary>
    public ulong Mask { get; } = (ulong)((UInt128.One << Bits) - 1);

    /// <summary>Returns the position in the word of the element with an index from 1.</summary>
    public int GetShift(int index) => Variable.Count == 0 ? Shift : Shift + (Bits * (index - 1));
}

/// <summary>The packing of a model's variables into a state of at most 128 bits, stored as two words.</summary>
public sealed class StateLayout
{
    private const int WordBits = 64;

    private readonly Dictionary<string, StateField> _fields = new(StringComparer.Ordinal);

    /// <summary>Places each variable, in declaration order, in the first word that has room for it.</summary>
    /// <exception cref="ArgumentException">
    /// The variables need more than 128 bits, or one array needs more than 64.
    /// </exception>
    public StateLayout(IReadOnlyList<ModelVariable> variables)
    {
        ArgumentNullException.ThrowIfNull(variables);
        Variables = variables;
        Span<int> used = [0, 0];
        foreach (var variable in variables)
        {
            var bits = WordBits - BitOperations.LeadingZeroCount((ulong)(variable.High - variable.Low));
            var totalBits = bits * Math.Max(1, variable.Count);
            var word = used[0] + totalBits <= WordBits ? 0 : 1;
            if (used[word] + totalBits > WordBits)
            {
                throw new ArgumentException("a state takes more than 128 bits, or an array more than 64: "
                    + $"{variable.Name} does not fit; use smaller ranges");
            }

            _fields.Add(variable.Name, new StateField(variable, word, used[word], bits));
            used[word] += totalBits;
        }

        IsWide = used[1] > 0;
    }

    /// <summary>The variables in the order of the model.</summary>
    public IReadOnlyList<ModelVariable> Variables { get; }

    /// <summary>True when a state takes two words.</summary>
    public bool IsWide { get; }

    /// <summary>The initial state.</summary>
    public UInt128 InitialState => Variables.Aggregate(UInt128.Zero, (state, v) =>
        Enumerable.Range(1, Math.Max(1, v.Count)).Aggregate(state, (s, i) => With(s, v.Name, i, v.Initial)));

    /// <summary>Returns the value of a variable or array element in a state.</summary>
    /// <param name="state">The state.</param>
    /// <param name="name">Name of the variable.</param>
    /// <param name="index">The 1-based array index. It is ignored for a scalar.</param>
    public long GetValue(UInt128 state, string name, int index = 1)
    {
        var field = _fields[name];
        var bits = (ulong)(state >> ((WordBits * field.Word) + field.GetShift(index))) & field.Mask;
        return (long)bits + field.Variable.Low;
    }

    /// <summary>Returns the state with one value replaced.</summary>
    public UInt128 With(UInt128 state, string name, int index, long value)
    {
        var field = _fields[name];
        var shift = (WordBits * field.Word) + field.GetShift(index);
        var bits = (ulong)(value - field.Variable.Low);
        return (state & ~((UInt128)field.Mask << shift)) | ((UInt128)bits << shift);
    }

    /// <summary>Returns the bits that a variable occupies.</summary>
    internal StateField GetField(string name) => _fields[name];
}
