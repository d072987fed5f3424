// SPDX-License-Identifier: MIT
#include "paintedtext.h"

#include <QPaintEngine>
#include <QPainter>
#include <QWidget>

namespace EtcdRegistry {

namespace {

class TextRecorder : public QPaintEngine
{
public:
    TextRecorder()
        : QPaintEngine(AllFeatures)
    {}

    const QList<PaintedText> &texts() const { return m_texts; }

    bool begin(QPaintDevice *) override { return true; }
    bool end() override { return true; }
    Type type() const override { return User; }
    void updateState(const QPaintEngineState &) override {}
    void drawPixmap(const QRectF &, const QPixmap &, const QRectF &) override {}
    void drawPath(const QPainterPath &) override {}
    void drawPolygon(const QPointF *, int, PolygonDrawMode) override {}
    void drawPolygon(const QPoint *, int, PolygonDrawMode) override {}
    void drawTextItem(const QPointF &baseline, const QTextItem &item) override
    {
        const QRectF rect(baseline.x(), baseline.y() - item.ascent(), item.width(),
                          item.ascent() + item.descent());
        m_texts.append({item.text(), painter()->combinedTransform().mapRect(rect)});
    }

private:
    QList<PaintedText> m_texts;
};

/// It has the size and resolution of a widget.
class RecordingDevice : public QPaintDevice
{
public:
    RecordingDevice(const QWidget &widget, TextRecorder &recorder)
        : m_widget(widget)
        , m_recorder(recorder)
    {}

    QPaintEngine *paintEngine() const override { return &m_recorder; }

protected:
    int metric(PaintDeviceMetric metric) const override
    {
        if (metric == PdmWidth || metric == PdmHeight)
            return metric == PdmWidth ? m_widget.width() : m_widget.height();
        if (metric >= PdmDpiX && metric <= PdmPhysicalDpiY)
            return m_widget.logicalDpiY();
        return metric == PdmDevicePixelRatioScaled ? int(devicePixelRatioFScale()) : 1;
    }

private:
    const QWidget &m_widget;
    TextRecorder &m_recorder;
};

} // namespace

QList<PaintedText> paintedTexts(QWidget &widget)
{
    TextRecorder recorder;
    RecordingDevice device(widget, recorder);
    {
        QPainter painter(&device);
        widget.render(&painter);
    }
    return recorder.texts();
}

QString textIn(const QList<PaintedText> &texts, const QRect &cell)
{
    QList<PaintedText> runs = texts;
    runs.removeIf([&cell](const PaintedText &each) {
        return !cell.contains(QPointF(each.rect.left(), each.rect.center().y()).toPoint());
    });
    std::ranges::stable_sort(runs, {}, [](const PaintedText &each) { return each.rect.left(); });
    QString text;
    double end = 0;
    for (const PaintedText &run : std::as_const(runs)) {
        if (!text.isEmpty() && run.rect.left() > end + 3)
            text += u' ';
        end = run.rect.right();
        text += end > cell.right() + 1 ? QStringLiteral("<cut>") : run.text;
    }
    return text;
}

} // namespace EtcdRegistry
