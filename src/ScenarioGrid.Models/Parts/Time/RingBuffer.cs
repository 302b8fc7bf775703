namespace ScenarioGrid.Models.Parts.Time;

/// <summary>A ring buffer of time slots, in which each new slot overwrites the oldest.</summary>
/// <param name="slots">Number of slots.</param>
/// <param name="initial">Initial value of every slot.</param>
public sealed class RingBuffer<TUnit>(int slots, double initial = 0) : Part
    where TUnit : IUnit
{
    private int _newest;

    /// <summary>Values of the ring buffer, in storage order rather than time order.</summary>
    public Lane<TUnit> Slots { get; } = Lane.State<TUnit>(initial, slots);

    /// <summary>Number of slots.</summary>
    public int Count => slots;

    /// <summary>
    /// Number of slots that this tick opens. They keep their expired values until <see cref="Open"/> is called.
    /// </summary>
    public int OpenedCount { get; private set; }

    /// <summary>Returns a reference to the slot of the given age, where the newest slot has age 0.</summary>
    public ref Vec this[int age, int i] => ref Slots[GetAge(age), i];

    /// <summary>
    /// Converts a row of <see cref="Slots"/> to its age. The mapping is its own inverse, so it also converts an age to
    /// its row.
    /// </summary>
    public int GetAge(int row) => (_newest - row + slots) % slots;

    /// <summary>Advances to the slot in which the tick starts, for slots of the given length in seconds.</summary>
    public void Begin(in Tick tick, double seconds) =>
        Begin(Math.Floor(Math.Max(tick.PreviousStart, 0) / seconds), Math.Floor(tick.Start / seconds));

    /// <summary>Advances from one slot to another. Both are numbered from the start of the scenario.</summary>
    public void Begin(double before, double now)
    {
        _newest = (int)((long)now % slots);
        OpenedCount = (int)Math.Min(now - before, slots);
    }

    /// <summary>
    /// Writes a value to the slots that this tick opens, and returns the sum of the values that they held.
    /// </summary>
    public Vec Open(int i, Vec value)
    {
        var expired = Vec.Zero;
        for (var age = 0; age < OpenedCount; age++)
        {
            expired += this[age, i];
            this[age, i] = value;
        }

        return expired;
    }

    /// <summary>Sets all slots to one value on the selected paths.</summary>
    public void Fill(int i, Vec value, Mask where)
    {
        for (var row = 0; row < slots && where.Any; row++)
        {
            Slots[row, i] = Vec.Select(where, value, Slots[row, i]);
        }
    }

    /// <summary>Sets all slots to one value on every path.</summary>
    public void Fill(int i, Vec value) => Fill(i, value, !default(Mask));
}
