namespace ScenarioGrid.Models.Parts.Time;

/// <summary>A window of time in slots, of which each new one takes the place of the oldest.</summary>
/// <param name="slots">Slots that are kept.</param>
/// <param name="initial">What they hold before the start.</param>
public sealed class Ring<TUnit>(int slots, double initial = 0) : Part
    where TUnit : IUnit
{
    private int _newest;

    /// <summary>What the slots of a window hold, in the order of their places and not of their time.</summary>
    public Lane<TUnit> Slots { get; } = Lane.State<TUnit>(initial, slots);

    /// <summary>Slots that are kept.</summary>
    public int Count => slots;

    /// <summary>The newest slots, which the tick opens: they still hold what the oldest did.</summary>
    public int Opened { get; private set; }

    /// <summary>The slot that is so many before the newest.</summary>
    public ref Vec this[int age, int i] => ref Slots[AgeOf(age), i];

    /// <summary>Age of the slot in a row of <see cref="Slots"/>, which is also the row of that age.</summary>
    public int AgeOf(int row) => (_newest - row + slots) % slots;

    /// <summary>Turns to the slot of so many seconds in which the tick starts.</summary>
    public void Begin(in Tick tick, double seconds) =>
        Begin(Math.Floor(Math.Max(tick.StartBefore, 0) / seconds), Math.Floor(tick.Start / seconds));

    /// <summary>Turns from one slot to another, both counted from the start of the scenario.</summary>
    public void Begin(double before, double now) =>
        (_newest, Opened) = ((int)((long)now % slots), (int)Math.Min(now - before, slots));

    /// <summary>Puts a value into the slots that the tick opens, and returns the sum of what they held.</summary>
    public Vec Open(int i, Vec value)
    {
        var old = Vec.Zero;
        for (var age = 0; age < Opened; age++)
        {
            old += this[age, i];
            this[age, i] = value;
        }

        return old;
    }

    /// <summary>Forgets all but one value on some paths.</summary>
    public void Fill(int i, Vec value, Mask where)
    {
        for (var row = 0; row < slots && where.Any; row++)
        {
            Slots[row, i] = Vec.Select(where, value, Slots[row, i]);
        }
    }

    /// <summary>Forgets all but one value.</summary>
    public void Fill(int i, Vec value) => Fill(i, value, !default(Mask));
}
