namespace ScenarioGrid.Models.Parts.Claims;

/// <summary>A harm that takes effect after a delay, unless people notice it before and stop it.</summary>
/// <remarks>
/// <code>
/// passes with o + (1 - o) exp(-delay / m)      o = share that is overlooked, m = mean time until the rest is stopped
/// </code>
/// <para>One at a time. The answer does not depend on the tick: whichever of the two comes first wins, wherever in a
/// tick it comes.</para>
/// </remarks>
public sealed class Reprieve : Part
{
    /// <summary>Mean time of those who never notice.</summary>
    public const double Never = 1e18;

    /// <summary>1 while something waits to take effect.</summary>
    public Lane<Fraction> IsPending { get; } = Lane.State<Fraction>();

    /// <summary>Time until it does.</summary>
    public Lane<Second> Left { get; } = Lane.State<Second>();

    /// <summary>Time until it is stopped.</summary>
    public Lane<Second> Unstopped { get; } = Lane.State<Second>();

    /// <summary>Chance that a harm of now takes effect.</summary>
    public static Vec Chance(Vec delay, Vec mean, Vec overlooked) =>
        overlooked + (1 - overlooked) * LaneMath.Exp(-delay / mean);

    /// <summary>Something harmful is set going, where nothing else waits.</summary>
    public void Begin(int i, Mask starts, Vec delay, Vec mean, Vec overlooked, Vec uniform)
    {
        IsPending[i] = Vec.Select(starts, 1, IsPending[i]);
        Left[i] = Vec.Select(starts, delay, Left[i]);
        var time = -mean * LaneMath.Log(Vec.Max(uniform - overlooked, 1e-300) / Vec.Max(1 - overlooked, 1e-300));
        Unstopped[i] = Vec.Select(starts, Vec.Select(uniform > overlooked, time, Never), Unstopped[i]);
    }

    /// <summary>Lets a tick pass, in whose seconds people may notice while the delay runs for some of them; paths on
    /// which it takes effect.</summary>
    public Mask Step(int i, Vec running, Vec seconds, out Mask stopped)
    {
        var pending = IsPending[i] > 0;
        Left[i] -= Vec.Where(pending, running);
        Unstopped[i] -= Vec.Where(pending, seconds);
        stopped = pending & (Unstopped[i] <= 0) & (Unstopped[i] <= Left[i]);
        var lands = pending & !stopped & (Left[i] <= 0);
        IsPending[i] = Vec.Where(!(stopped | lands), IsPending[i]);
        return lands;
    }
}
