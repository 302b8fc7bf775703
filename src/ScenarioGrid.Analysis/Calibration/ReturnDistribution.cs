using System.Numerics;
using MathNet.Numerics.IntegralTransforms;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Analysis.Calibration;

/// <summary>The distribution of a log return, tabulated by Fourier inversion of its characteristic function.</summary>
/// <remarks>The table covers 40 standard deviations on each side of 0. A normal kernel of one cell, a fiftieth of a
/// standard deviation, removes the oscillation that a narrow peak would cause.</remarks>
internal sealed class ReturnDistribution
{
    private const int Cells = 4096;
    private const double Deviations = 80;

    private readonly double[] _cumulative = new double[Cells + 1];
    private readonly double _cellWidth;

    /// <summary>Tabulates a distribution.</summary>
    /// <param name="characteristicFunction">The characteristic function.</param>
    /// <param name="roughDeviation">The standard deviation, within a factor of about 100.</param>
    public ReturnDistribution(Func<double, Complex> characteristicFunction, double roughDeviation)
    {
        var lowFrequency = 0.02 / roughDeviation;
        var logMagnitude = LaneMath.Log(characteristicFunction(lowFrequency).Magnitude);
        var deviation = Math.Max(Math.Sqrt(Math.Abs(2 * logMagnitude)) / lowFrequency, 0.01 * roughDeviation);
        _cellWidth = Deviations * deviation / Cells;

        // The terms of negative frequencies are the conjugates of these, so the real parts are doubled instead.
        var terms = new Complex[Cells];
        terms[0] = 0.5;
        for (var k = 1; k < Cells / 2; k++)
        {
            var angle = 2 * Math.PI * k / Cells;
            terms[k] = characteristicFunction(angle / _cellWidth) * LaneMath.Exp(-angle * angle / 2);
        }

        Fourier.Forward(terms, FourierOptions.NoScaling);
        for (var cell = 0; cell < Cells; cell++)
        {
            _cumulative[cell + 1] = _cumulative[cell] + 2 * terms[(cell + Cells / 2) % Cells].Real / Cells;
        }
    }

    /// <summary>Returns the probability of a return of at most a value.</summary>
    public double Cdf(double logReturn)
    {
        var position = Math.Clamp(logReturn / _cellWidth + (Cells + 1) / 2.0, 0, Cells);
        var cell = Math.Min((int)position, Cells - 1);
        return _cumulative[cell] + (position - cell) * (_cumulative[cell + 1] - _cumulative[cell]);
    }
}
